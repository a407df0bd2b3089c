package dev.garrison.experiments;

import dev.garrison.core.Seed;
import java.util.Arrays;

/** Batches in the order {@link BatchOrder#GIVEN}. A shard smaller than a batch repeats in it. */
final class WholeBatches extends ShardPlan {

  WholeBatches(int[] shard, Seed seed) {
    super(shard, seed);
  }

  @Override
  public void examples(long number, int[] indices) {
    int first = (int) (number % Math.max(1, shard.length / indices.length)) * indices.length;
    Arrays.setAll(indices, slot -> shard[(first + slot) % shard.length]);
  }
}
