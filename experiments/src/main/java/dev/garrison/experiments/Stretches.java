package dev.garrison.experiments;

import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Batches in the order {@link BatchOrder#CONSECUTIVE}. After the shard's last example comes its
 * first.
 */
final class Stretches implements BatchPlan {
  private final int[] shard;
  private final Seed seed;

  Stretches(int[] shard, Seed seed) {
    this.shard = IntStream.of(shard).sorted().toArray();
    this.seed = seed;
  }

  @Override
  public long count() {
    return Long.MAX_VALUE;
  }

  @Override
  public void examples(long number, int[] indices) {
    long first = seed.derive("stretch", number).random().nextInt(shard.length);
    Arrays.setAll(indices, slot -> shard[(int) ((first + slot) % shard.length)]);
  }

  @Override
  public Seed seed(long number) {
    return seed.derive("batch", number);
  }
}
