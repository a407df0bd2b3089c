package dev.garrison.cluster.update;

import dev.garrison.core.Plugin;
import dev.garrison.experiments.BatchOrder;

/**
 * Takes batches in which the worker's classes come equally often, except those with few examples.
 * After it, {@link OffsetGradient} bounds its offsets.
 */
@Plugin(
    name = SoftSample.NAME,
    summary = "batches with each class equally often, unless it is tiny")
public record SoftSample() implements OrderedSample {
  public static final String NAME = "soft-sample";

  @Override
  public BatchOrder order(BatchOrder ofPartition) {
    return BatchOrder.SOFTLY_BALANCED;
  }
}
