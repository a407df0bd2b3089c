package dev.garrison.experiments.partitions;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Another partition, less a random share of each worker's examples. Nobody trains on these, so they
 * serve for validation. Every worker keeps at least one example. Immutable, any thread.
 */
@Plugin(name = "holdout", summary = "another partition, less a share that is kept for validation")
public final class Holdout implements Partition {
  private final double share;
  private final Partition whole;

  /**
   * @param share that is held out
   * @param of the other partition
   * @param registry finds it
   */
  public Holdout(
      @Arg(
              name = "share",
              value = "0.1",
              min = 0,
              max = 1,
              help = "share of the examples that no worker gets")
          double share,
      @Arg(name = "of", value = "iid", help = "the underlying partition") PluginSpec of,
      PluginRegistry registry) {
    this.share = share;
    this.whole = Partition.create(registry, of);
  }

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    Shards.check("holdout", data, workers);
    int[][] shards = whole.assign(data, workers, seed);
    SplittableRandom random = seed.derive("holdout").random();
    for (int worker = 0; worker < workers; worker++) {
      int[] shard = shards[worker];
      Draws.shuffle(shard, random);
      shards[worker] =
          Arrays.copyOf(shard, Math.max(1, shard.length - (int) (share * shard.length)));
    }
    return shards;
  }

  @Override
  public BatchOrder order() {
    return whole.order();
  }

  @Override
  public boolean holdsOut() {
    return true;
  }
}
