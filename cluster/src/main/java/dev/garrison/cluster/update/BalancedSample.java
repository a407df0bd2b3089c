package dev.garrison.cluster.update;

import dev.garrison.core.Plugin;
import dev.garrison.experiments.BatchOrder;

/**
 * Takes batches in which the worker's classes come equally often, where no partition can ask for
 * that.
 */
@Plugin(name = "balanced-sample", summary = "batches with each class equally often")
public record BalancedSample() implements OrderedSample {

  @Override
  public BatchOrder order(BatchOrder ofPartition) {
    return BatchOrder.BALANCED;
  }
}
