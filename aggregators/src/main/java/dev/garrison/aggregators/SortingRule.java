package dev.garrison.aggregators;

/**
 * A rule that only sorts each coordinate, so that a {@link Pipeline} can mix its rows on the way.
 */
abstract class SortingRule implements Aggregator {
  final SortingStep step;

  SortingRule(SortingStep step) {
    this.step = step;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    step.aggregate(proposals, out);
  }
}
