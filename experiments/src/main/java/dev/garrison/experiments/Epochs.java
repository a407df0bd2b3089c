package dev.garrison.experiments;

import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;

/**
 * Goes through a shard again and again, each epoch in its own seeded order; a batch runs on into
 * the next epoch, so within an epoch every example comes exactly once. A shard may be smaller than
 * a batch. Allocates nothing but a seed when the epoch changes.
 */
final class Epochs implements SeededPlan.Selection {
  private final int[] shard;
  private final Seed seed;
  private final boolean reshuffles;
  private final int[] order;
  private long epoch = -1;

  /**
   * @param shard indices of examples, at least one; copied
   */
  Epochs(int[] shard, Seed seed, boolean reshuffles) {
    this.shard = shard.clone();
    this.seed = seed;
    this.reshuffles = reshuffles;
    this.order = new int[shard.length];
  }

  @Override
  public void examples(long number, int[] indices) {
    long first = Math.multiplyExact(number, indices.length);
    int slot = 0;
    while (slot < indices.length) {
      long position = first + slot;
      enter(reshuffles ? position / shard.length : 0);
      int from = (int) (position % shard.length);
      int count = Math.min(indices.length - slot, shard.length - from);
      System.arraycopy(order, from, indices, slot, count);
      slot += count;
    }
  }

  private void enter(long wanted) {
    if (wanted == epoch) {
      return;
    }
    System.arraycopy(shard, 0, order, 0, shard.length);
    Draws.shuffle(order, seed.derive("epoch", wanted).random());
    epoch = wanted;
  }
}
