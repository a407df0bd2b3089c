package dev.garrison.experiments;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.core.Timeline;

/**
 * Computes gradients one after the other, in the thread that calls; one thread at a time. Several
 * lanes of a {@link Replica} compute beside each other. Closed before its replica.
 */
@SuppressWarnings("deprecation")
public final class GradientComputer extends Lane implements AutoCloseable {
  private static final float[] NONE = {};

  private final ModelGraph graph;
  private final Gradients gradients;

  GradientComputer(ModelGraph graph, Gradients gradients) {
    this.graph = graph;
    this.gradients = gradients;
  }

  /**
   * Mean loss over a batch and its gradient, both with regularization. The same arguments give the
   * same bits, whichever lane computes and whatever other lanes do. A model that diverged gives
   * values that are not finite. Of a model that draws in training, both are those of what it drew.
   *
   * @param parameters where; not closed in the meantime
   * @param batch of this lane's size; not changed
   * @param seed of what the model draws, if it draws: another one for each worker and step
   * @param out gets the gradient, length d; of length 0 if only the loss is wanted
   * @return the loss
   */
  @Override
  public float gradient(Parameters parameters, Batch batch, Seed seed, float[] out) {
    return gradient(parameters, batch, seed, out, NONE);
  }

  /**
   * As {@link #gradient(Parameters, Batch, Seed, float[])}, and the batch's part in the model's
   * running averages.
   *
   * @param statistics gets it, length s; of length 0 if it is not wanted
   */
  public float gradient(
      Parameters parameters, Batch batch, Seed seed, float[] out, float[] statistics) {
    if (out.length > 0) {
      checkLength("out", out.length);
    }
    if (statistics.length > 0 && statistics.length != graph.stateSize()) {
      throw new IllegalArgumentException(
          "statistics: expected length " + graph.stateSize() + ", got " + statistics.length);
    }
    checkLength("parameters", parameters.dimension());
    long start = System.nanoTime();
    try {
      return gradients.gradient(parameters, batch, seed, out, statistics);
    } finally {
      Timeline.note("gradient", start);
    }
  }

  /** Number s of the model's running averages; 0 for most models. */
  public int stateSize() {
    return graph.stateSize();
  }

  private void checkLength(String name, int length) {
    if (length != graph.dimension()) {
      throw new IllegalArgumentException(
          name + ": expected length " + graph.dimension() + ", got " + length);
    }
  }

  @Override
  public void close() {
    gradients.close();
  }
}
