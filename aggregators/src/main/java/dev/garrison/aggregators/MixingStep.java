package dev.garrison.aggregators;

/**
 * A pre-aggregator that replaces each row with a mean of rows, which a {@link SortingRule} can
 * compute on its way.
 */
abstract class MixingStep implements PreAggregator {
  /** For each row, those whose mean it becomes. */
  abstract int[][] groups(Proposals proposals);

  /** Whether all rows were finite at the last call of {@link #groups}. */
  abstract boolean sawOnlyFinite();
}
