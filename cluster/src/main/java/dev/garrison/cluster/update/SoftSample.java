package dev.garrison.cluster.update;

import dev.garrison.core.Plugin;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Experiment;

/**
 * Takes batches in which the worker's classes come equally often, except those with few examples.
 * After it, {@link OffsetGradient} bounds its offsets.
 */
@Plugin(
    name = SoftSample.NAME,
    summary = "batches with each class equally often, unless it is tiny")
public record SoftSample() implements SampleStage {
  public static final String NAME = "soft-sample";

  @Override
  public Stage.State state() {
    return Stage.State.NONE;
  }

  @Override
  public Stage.Randomness randomness() {
    return Stage.Randomness.SEEDED;
  }

  @Override
  public Samples open(Experiment experiment, int[] shard, RandomSource random) {
    return new BatchSource(
        new BatchSampler(experiment.train(), shard, random.seed(), BatchOrder.SOFTLY_BALANCED));
  }
}
