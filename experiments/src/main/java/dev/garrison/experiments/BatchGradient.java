package dev.garrison.experiments;

import dev.garrison.aggregators.python.ClientMemory;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;

/**
 * One of the gradients that {@link GradientComputer#gradients} computes, and its buffers.
 *
 * @param offsets added to each class's logit; of length 0 for none, as a {@link ModelWithGradient}
 *     needs
 * @param seed of what the model draws
 * @param out gets the gradient, length d; an empty array if only the loss is wanted
 * @param statistics gets the batch's part in the running averages; of length 0 if not wanted
 * @param owner the worker whose module and data a Python program uses
 */
@SuppressWarnings("ArrayRecordComponent") // Buffers, which are never compared
public record BatchGradient(
    Batch batch, float[] offsets, Seed seed, Row out, float[] statistics, ClientMemory owner) {
  /** A gradient of the worker for which this thread computes, or else of the server. */
  public BatchGradient(Batch batch, float[] offsets, Seed seed, Row out, float[] statistics) {
    this(batch, offsets, seed, out, statistics, ClientMemory.current());
  }

  /** Wraps an array for the gradient. */
  public BatchGradient(Batch batch, float[] offsets, Seed seed, float[] out, float[] statistics) {
    this(batch, offsets, seed, Row.of(out), statistics);
  }
}
