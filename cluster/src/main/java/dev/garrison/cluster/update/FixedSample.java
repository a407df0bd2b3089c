package dev.garrison.cluster.update;

import dev.garrison.core.Plugin;
import dev.garrison.experiments.BatchOrder;

/** Takes batches of a fixed size, in the order that the partition asks for. */
@Plugin(name = "sample", summary = "batches of a fixed size")
public record FixedSample() implements OrderedSample {

  @Override
  public BatchOrder order(BatchOrder ofPartition) {
    return ofPartition;
  }
}
