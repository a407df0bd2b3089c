package dev.garrison.aggregators;

import dev.garrison.aggregators.space.Row;

/**
 * A rule that only sorts each coordinate, so that a {@link Pipeline} can mix its rows on the way.
 */
abstract class SortingRule implements RowRule {
  final SortingStep step;

  SortingRule(SortingStep step) {
    this.step = step;
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    step.aggregate(proposals, out);
  }
}
