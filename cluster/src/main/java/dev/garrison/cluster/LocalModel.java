package dev.garrison.cluster;

import dev.garrison.experiments.ParameterBuffers;
import dev.garrison.experiments.Parameters;

/**
 * A worker's own copy of the parameters, which its local steps change. Memory is allocated at the
 * first use. One thread at a time.
 */
final class LocalModel implements AutoCloseable {
  private final ParameterBuffers buffers;
  private float[] values = {};

  /**
   * @param dimension d
   */
  LocalModel(int dimension) {
    this.buffers = new ParameterBuffers(dimension);
  }

  /** Starts from the server's parameters. */
  void start(Parameters parameters) {
    if (values.length == 0) {
      values = new float[parameters.dimension()];
    }
    parameters.copyTo(values);
  }

  /** The current parameters; closed by the caller. */
  Parameters now() {
    return buffers.copyOf(values);
  }

  /** θ ← θ − rate · gradient, rounded after each of the two operations. */
  void descend(float[] gradient, float rate) {
    for (int j = 0; j < values.length; j++) {
      values[j] -= rate * gradient[j];
    }
  }

  /**
   * Computes the difference between the server's parameters and the current ones.
   *
   * @param start as in {@link #start}
   * @param out receives start − θ, length d
   */
  void difference(Parameters start, float[] out) {
    start.copyTo(out);
    for (int j = 0; j < values.length; j++) {
      out[j] -= values[j];
    }
  }

  @Override
  public void close() {
    buffers.close();
  }
}
