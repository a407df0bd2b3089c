package dev.garrison.experiments;

import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Batches in the order {@link BatchOrder#CONSECUTIVE}. After the shard's last example comes its
 * first.
 */
final class Stretches extends ShardPlan {

  Stretches(int[] shard, Seed seed) {
    super(IntStream.of(shard).sorted().toArray(), seed);
  }

  @Override
  public void examples(long number, int[] indices) {
    long first = seed.derive("stretch", number).random().nextInt(shard.length);
    Arrays.setAll(indices, slot -> shard[(int) ((first + slot) % shard.length)]);
  }
}
