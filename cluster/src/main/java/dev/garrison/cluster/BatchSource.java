package dev.garrison.cluster;

import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Experiment;

/**
 * Batches that a worker computes, one at every step. One thread at a time.
 *
 * @param sampler fills them
 * @param draws seed of the model's random draws in training
 * @param weight of their gradients in the worker's proposal
 */
record BatchSource(BatchSampler sampler, Seed draws, double weight) implements AutoCloseable {
  static BatchSource of(Experiment experiment, Assignments.Part part) {
    Assignment batch = part.batch();
    return new BatchSource(
        new BatchSampler(
            experiment.train(), batch.shard(), batch.batches(), experiment.partition().order()),
        batch.draws(),
        part.weight());
  }

  @Override
  public void close() {
    sampler.close();
  }
}
