package dev.garrison.experiments;

import dev.garrison.core.Bindings;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;

/** How the training examples are shared out among the workers that compute gradients. */
public interface Partition {
  /** Partitions as plugins. */
  PluginKind<Partition> KIND = PluginKind.of("partition", Partition.class);

  /**
   * Assigns examples to workers. A pure function of its arguments.
   *
   * @param data what is shared out
   * @param workers how many there are
   * @param seed of the choice
   * @return per worker the indices of its examples, at least one each
   * @throws IllegalArgumentException if the data cannot be shared out like this; the message names
   *     the partition, the rule and the values
   */
  int[][] assign(Dataset data, int workers, Seed seed);

  /** In which order a worker takes its examples. */
  default BatchOrder order() {
    return BatchOrder.SHUFFLED;
  }

  /** Whether it keeps examples from all workers for validation. */
  default boolean holdsOut() {
    return false;
  }

  /**
   * Builds a partition, which may be made of others.
   *
   * @throws dev.garrison.core.UserException if the name or an argument is wrong
   */
  static Partition create(PluginRegistry registry, PluginSpec spec) {
    return registry.create(KIND, spec, Bindings.none().with(PluginRegistry.class, registry));
  }
}
