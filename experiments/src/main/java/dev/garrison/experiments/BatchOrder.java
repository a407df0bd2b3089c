package dev.garrison.experiments;

/** How a worker makes batches of its shard. */
public enum BatchOrder {
  /** Each epoch has a new random order. */
  SHUFFLED,
  /** Each epoch has the same random order. */
  REPLAYED,
  /** Each epoch has the order of the shard, without the examples after its last whole batch. */
  GIVEN,
  /**
   * A batch begins at a random example and goes on in the dataset's order. Neighbours in a file are
   * often alike, so the gradients are noisier.
   */
  CONSECUTIVE,

  /** Every class of the shard comes equally often, so the examples of a rare one are repeated. */
  BALANCED,

  /** As {@link #BALANCED}, but a class with few examples comes less often. */
  SOFTLY_BALANCED
}
