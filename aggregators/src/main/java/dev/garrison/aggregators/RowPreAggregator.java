package dev.garrison.aggregators;

/**
 * A pre-aggregator that works on the rows where they lie, as a {@link RowRule} does. It reads
 * {@link Proposals#handles}, writes rows of its own, and returns {@link Proposals#withHandles}.
 */
public interface RowPreAggregator extends PreAggregator {}
