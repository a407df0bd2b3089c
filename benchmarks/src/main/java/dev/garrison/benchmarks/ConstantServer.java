package dev.garrison.benchmarks;

import dev.garrison.aggregators.ServerParameters;
import dev.garrison.aggregators.TrustedGradient;

/**
 * A server whose answers cost next to nothing, so that a benchmark times only the rule's own work.
 */
final class ConstantServer implements ServerParameters, TrustedGradient {
  private final float[] vector;

  /** Uses one vector as both the parameters and the gradient. */
  ConstantServer(float[] vector) {
    this.vector = vector;
  }

  @Override
  public void copyTo(float[] out) {
    System.arraycopy(vector, 0, out, 0, out.length);
  }

  @Override
  public float rate() {
    return 1;
  }

  @Override
  public void compute(long step, float[] out) {
    copyTo(out);
  }

  @Override
  public float loss(float[] at) {
    return at[0];
  }
}
