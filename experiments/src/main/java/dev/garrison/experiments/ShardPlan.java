package dev.garrison.experiments;

import dev.garrison.core.Seed;

/** Endless training batches from one worker's shard. A subclass gives their order. */
abstract class ShardPlan implements BatchPlan {
  final int[] shard;
  final Seed seed;

  /**
   * @param shard indices of examples, at least one; copied
   */
  ShardPlan(int[] shard, Seed seed) {
    this.shard = shard.clone();
    this.seed = seed;
  }

  @Override
  public final long count() {
    return Long.MAX_VALUE;
  }

  @Override
  public final Seed seed(long number) {
    return seed.derive("batch", number);
  }
}
