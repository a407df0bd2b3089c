package dev.garrison.cluster.update;

import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Experiment;

/** A sampling stage that takes batches of a fixed size, in a seeded order. */
interface OrderedSample extends SampleStage {
  /** Returns the order of a worker's batches, given that of its partition. */
  BatchOrder order(BatchOrder ofPartition);

  @Override
  default Stage.Randomness randomness() {
    return Stage.Randomness.SEEDED;
  }

  @Override
  default Samples open(Experiment experiment, int[] shard, RandomSource random) {
    BatchOrder order = order(experiment.partition().order());
    return new BatchSource(new BatchSampler(experiment.train(), shard, random.seed(), order));
  }
}
