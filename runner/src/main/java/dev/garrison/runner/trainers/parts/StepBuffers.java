package dev.garrison.runner.trainers.parts;

import dev.garrison.cluster.RowBuffers;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;

/**
 * The buffers of length d that a step needs in addition to the workers' proposals. Any thread.
 *
 * @param vectors for aggregates
 * @param proposals for forged rows
 */
public record StepBuffers(RowBuffers<float[]> vectors, RowBuffers<Payload> proposals) {
  /** Creates the buffers. */
  public static StepBuffers of(Codec codec, int dimension) {
    return new StepBuffers(
        RowBuffers.ofFloats(dimension), new RowBuffers<>(() -> codec.payload(dimension)));
  }
}
