package dev.garrison.aggregators;

/**
 * A rule without state whose result is a weighted sum of the rows. While their distances are
 * finite, the weights depend on nothing else, and it reads them through {@link MeasuredRows}.
 */
interface DistanceRule extends Aggregator {}
