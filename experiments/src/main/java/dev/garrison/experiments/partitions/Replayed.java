package dev.garrison.experiments.partitions;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;

/**
 * The shards of another partition, which each worker reads in the same order in every epoch. Some
 * published runs do so. Immutable, any thread.
 */
@Plugin(name = "replayed", summary = "another partition, read in the same order in every epoch")
public final class Replayed implements Partition {
  private final Partition inner;

  /**
   * @param of shares out the examples
   */
  public Replayed(
      @Arg(name = "of", value = "iid", help = "how the examples are shared out") PluginSpec of,
      PluginRegistry registry) {
    inner = Partition.create(registry, of);
  }

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    return inner.assign(data, workers, seed);
  }

  @Override
  public BatchOrder order() {
    return BatchOrder.REPLAYED;
  }

  @Override
  public boolean holdsOut() {
    return inner.holdsOut();
  }
}
