package dev.garrison.cluster;

import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.ReplicaOptions;

/**
 * What a process needs to know to compute for the workers of a run.
 *
 * @param experiment built by each node from its own installation
 * @param replica how gradients are computed
 * @param workers what all workers have in common
 * @param dimension number of parameters d, at least 1
 * @param stateSize number s of the model's running averages; 0 for most models
 * @param codec of the proposals
 * @param setup what must be the same on every node
 */
public record RunSetup(
    PluginSpec experiment,
    ReplicaOptions replica,
    WorkerSettings workers,
    int dimension,
    int stateSize,
    ChosenCodec codec,
    SharedSetup setup) {
  /** Checks the range. */
  public RunSetup {
    if (dimension < 1) {
      throw new IllegalArgumentException("dimension: expected at least 1, got " + dimension);
    }
  }
}
