package dev.garrison.aggregators;

/**
 * A pre-aggregator that bounds every row, and therefore leaves out those that are not finite.
 *
 * <p>Later parts of a {@link Pipeline} spend one of their f on each such row, so they must still
 * see it. The pipeline therefore drops it only before a rule that might pass it on.
 */
interface DropsNonFinite {
  /** As {@link PreAggregator#apply}, but rows that are not finite stay as they are. */
  Proposals applyToFinite(Proposals proposals);
}
