package dev.garrison.cluster;

import dev.garrison.aggregators.kernels.Vectors;

/**
 * A worker's momentum v ← βv + (1 − β)g with v₀ = 0; v is what it proposes.
 *
 * <p>One thread at a time. Source: Karimireddy et al. 2021, Learning from History for Byzantine
 * Robust Optimization.
 */
final class WorkerMomentum {
  private final float beta;
  private float[] velocity;
  private boolean handedOver;

  /**
   * @param beta in [0, 1)
   * @param dimension d
   */
  WorkerMomentum(float beta, int dimension) {
    this.beta = beta;
    this.velocity = new float[dimension];
  }

  /**
   * Updates the momentum with a gradient, and replaces the gradient with the momentum. A gradient
   * that is not finite would spoil all later steps, so it is proposed as it is, and the momentum
   * stays.
   */
  void apply(float[] gradient) {
    if (!Vectors.allFinite(gradient)) {
      return;
    }
    // A checkpoint may still be reading the old array.
    float[] next = handedOver ? new float[velocity.length] : velocity;
    float keep = beta;
    float add = 1 - beta;
    for (int i = 0; i < next.length; i++) {
      next[i] = keep * velocity[i] + add * gradient[i];
    }
    System.arraycopy(next, 0, gradient, 0, next.length);
    velocity = next;
    handedOver = false;
  }

  /** Returns the momentum's own array, which is not modified after this. */
  float[] handOver() {
    handedOver = true;
    return velocity;
  }

  /** Continues from a saved momentum, or from zero if that is not finite. */
  void restore(float[] saved) {
    if (saved.length != velocity.length) {
      throw new IllegalArgumentException(
          "momentum: expected length " + velocity.length + ", got " + saved.length);
    }
    velocity = Vectors.allFinite(saved) ? saved : new float[saved.length];
    handedOver = true;
  }
}
