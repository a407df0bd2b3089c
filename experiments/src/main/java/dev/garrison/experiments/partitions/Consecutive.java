package dev.garrison.experiments.partitions;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Partition;

/**
 * The shards of another partition, which each worker reads as {@link BatchOrder#CONSECUTIVE} says.
 * Some published runs do so. Immutable, any thread.
 */
@Plugin(
    name = "consecutive",
    summary = "another partition, each batch a random stretch in the order of the file")
public final class Consecutive extends Reordered {
  /**
   * @param of shares out the examples
   */
  public Consecutive(
      @Arg(name = "of", value = "iid", help = "the underlying partition") PluginSpec of,
      PluginRegistry registry) {
    super(Partition.create(registry, of), BatchOrder.CONSECUTIVE);
  }
}
