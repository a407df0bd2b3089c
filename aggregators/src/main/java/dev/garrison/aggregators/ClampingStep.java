package dev.garrison.aggregators;

/** A pre-aggregator that only clamps each coordinate of finite rows between two of its values. */
interface ClampingStep extends PreAggregator {
  /** How many of the least values are raised, and how many of the greatest are lowered. */
  int clamped();
}
