package dev.garrison.cluster.update;

/**
 * The momentum of one round of local steps, in the form of PyTorch's SGD: v ← β · v + gradient, and
 * the step follows v. It begins at zero. Not thread-safe.
 */
public final class LocalMomentum {
  private final float beta;
  private final float[] velocity;

  /** Needs no memory if β is 0. */
  public LocalMomentum(float beta, int dimension) {
    this.beta = beta;
    velocity = new float[beta == 0 ? 0 : dimension];
  }

  /** Replaces a step's gradient by the direction of that step. */
  public void applyTo(float[] gradient) {
    for (int j = 0; j < velocity.length; j++) {
      velocity[j] = beta * velocity[j] + gradient[j];
      gradient[j] = velocity[j];
    }
  }
}
