package dev.garrison.cluster.update;

import dev.garrison.core.Plugin;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Experiment;

/**
 * Takes batches in which the worker's classes come equally often, where no partition can ask for
 * that.
 */
@Plugin(name = "balanced-sample", summary = "batches with each class equally often")
public record BalancedSample() implements SampleStage {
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
        new BatchSampler(experiment.train(), shard, random.seed(), BatchOrder.BALANCED));
  }
}
