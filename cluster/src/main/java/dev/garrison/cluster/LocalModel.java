package dev.garrison.cluster;

import dev.garrison.cluster.update.LocalMomentum;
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

  /**
   * Begins a round at the server's parameters, which outlive it.
   *
   * @param row length d
   */
  Descent start(Parameters start, LocalWork work, float[] row) {
    if (values.length == 0) {
      values = new float[start.dimension()];
    }
    start.copyTo(values);
    LocalMomentum momentum = new LocalMomentum(work.momentum(), row.length);
    return new Descent() {
      @Override
      public Parameters now() {
        return buffers.copyOf(values);
      }

      @Override
      public void follow() {
        momentum.applyTo(row);
        descend(row, work.rate());
      }

      @Override
      public void finish() {
        difference(start, row);
      }
    };
  }

  /** θ ← θ − rate · gradient, rounded after each of the two operations. */
  private void descend(float[] gradient, float rate) {
    for (int j = 0; j < values.length; j++) {
      values[j] -= rate * gradient[j];
    }
  }

  /** Writes start − θ. */
  private void difference(Parameters start, float[] out) {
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
