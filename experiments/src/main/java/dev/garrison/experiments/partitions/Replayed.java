package dev.garrison.experiments.partitions;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Partition;

/**
 * The shards of another partition, which each worker reads in the same order in every epoch. Some
 * published runs do so. Immutable, any thread.
 */
@Plugin(name = "replayed", summary = "another partition, read in the same order in every epoch")
public final class Replayed extends Reordered {
  /**
   * @param of shares out the examples
   */
  public Replayed(
      @Arg(name = "of", value = "iid", help = "the underlying partition") PluginSpec of,
      PluginRegistry registry) {
    super(Partition.create(registry, of), BatchOrder.REPLAYED);
  }
}
