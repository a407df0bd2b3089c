package dev.garrison.aggregators;

import dev.garrison.aggregators.space.Row;

/**
 * A rule that works on the rows where they lie, through {@link Proposals#space} and {@link
 * Proposals#handles}. It is fast on a GPU, since only a few numbers for each pair of rows come to
 * Java.
 */
public interface RowRule extends Aggregator {
  /**
   * As {@link Aggregator#aggregate(Proposals, float[])}.
   *
   * @param out a row of the proposals' space, or a wrapped array
   */
  void aggregate(Proposals proposals, Row out);

  @Override
  default void aggregate(Proposals proposals, float[] out) {
    aggregate(proposals, Row.of(out));
  }
}
