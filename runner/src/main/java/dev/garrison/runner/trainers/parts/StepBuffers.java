package dev.garrison.runner.trainers.parts;

import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.cluster.RowBuffers;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;

/**
 * The buffers of length d that a step needs in addition to the workers' proposals. Any thread.
 *
 * @param space holds the step's rows
 * @param vectors arrays for any use
 * @param proposals for forged rows
 */
public record StepBuffers(
    RowSpace space, int dimension, RowBuffers<float[]> vectors, RowBuffers<Payload> proposals) {
  /** Creates the buffers. */
  public static StepBuffers of(RowSpace space, Codec codec, int dimension) {
    return new StepBuffers(
        space,
        dimension,
        RowBuffers.ofFloats(dimension),
        RowBuffers.ofProposals(space, codec, dimension));
  }

  /** Takes a row of the step's space, with arbitrary contents. */
  public Row take() {
    return space.isHeap() ? Row.of(vectors.take()) : space.take(dimension);
  }

  /** Gives back a row of {@link #take}. */
  public void give(Row row) {
    if (space.isHeap()) {
      vectors.give(row.values());
    } else {
      space.give(row);
    }
  }
}
