package dev.garrison.experiments.partitions;

import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;

/** The shards of another partition, read in another order. Immutable, any thread. */
abstract class Reordered implements Partition {
  private final Partition inner;
  private final BatchOrder order;

  Reordered(Partition inner, BatchOrder order) {
    this.inner = inner;
    this.order = order;
  }

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    return inner.assign(data, workers, seed);
  }

  @Override
  public final BatchOrder order() {
    return order;
  }

  @Override
  public final boolean holdsOut() {
    return inner.holdsOut();
  }
}
