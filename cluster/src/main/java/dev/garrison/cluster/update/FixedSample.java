package dev.garrison.cluster.update;

import dev.garrison.core.Plugin;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Experiment;

/** Takes batches of a fixed size, in the order that the partition asks for. */
@Plugin(name = "sample", summary = "batches of a fixed size")
public record FixedSample() implements SampleStage {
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
        new BatchSampler(experiment.train(), shard, random.seed(), experiment.partition().order()));
  }
}
