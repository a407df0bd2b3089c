package dev.garrison.experiments;

import dev.garrison.core.Seed;
import java.util.Arrays;

/** Batches in the order {@link BatchOrder#GIVEN}. A shard smaller than a batch repeats in it. */
final class WholeBatches implements BatchPlan {
  private final int[] shard;
  private final Seed seed;

  WholeBatches(int[] shard, Seed seed) {
    this.shard = shard.clone();
    this.seed = seed;
  }

  @Override
  public long count() {
    return Long.MAX_VALUE;
  }

  @Override
  public void examples(long number, int[] indices) {
    int first = (int) (number % Math.max(1, shard.length / indices.length)) * indices.length;
    Arrays.setAll(indices, slot -> shard[(first + slot) % shard.length]);
  }

  @Override
  public Seed seed(long number) {
    return seed.derive("batch", number);
  }
}
