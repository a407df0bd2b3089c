package dev.garrison.cluster.update;

import dev.garrison.experiments.Experiment;

/** The first stage, which chooses the examples of each gradient. */
non-sealed interface SampleStage extends Stage {
  /** Opens the samples of a worker that has these training examples. */
  Samples open(Experiment experiment, int[] shard, RandomSource random);
}
