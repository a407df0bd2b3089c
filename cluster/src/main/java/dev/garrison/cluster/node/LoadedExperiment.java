package dev.garrison.cluster.node;

import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.DataCheck;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import java.util.Optional;
import java.util.Set;

/**
 * An experiment with its graph, shared by runs that need the same one. Any thread.
 *
 * @param need what it was built for
 * @param experiment data and model
 * @param replica the graph
 */
record LoadedExperiment(Need need, Experiment experiment, Replica replica)
    implements AutoCloseable {
  /**
   * What must be equal for two runs to share an experiment.
   *
   * @param experiment its name and arguments
   * @param data what the experiment's data must be
   * @param seed of the run
   * @param options how gradients are computed
   * @param withheld whether the examples must not decide which kernels are used
   */
  record Need(
      PluginSpec experiment,
      DataFingerprint data,
      Seed seed,
      ReplicaOptions options,
      OneDnn oneDnn,
      boolean withheld) {}

  /**
   * Builds the graph, which may take long.
   *
   * @throws UserException if the experiment has other data
   */
  static LoadedExperiment build(Experiment experiment, Need need) {
    boolean sharded = experiment.train().access() == ExampleAccess.STREAMED;
    if (!sharded) {
      DataCheck.quick(experiment);
    }
    difference(experiment, need)
        .ifPresent(difference -> {
          throw new UserException(
              "%s has other data: %s".formatted(need.experiment().name(), difference));
        });
    Replica replica =
        new Replica(experiment.model(), experiment.train().shape(), need.options(), need.oneDnn());
    replica.checkKernelsOn(
        need.withheld() || sharded ? Optional.empty() : Optional.of(experiment.train()), Set.of());
    return new LoadedExperiment(need, experiment, replica);
  }

  /** Whether the data are unchanged; their files may have been modified. */
  boolean isCurrent() {
    return difference(experiment, need).isEmpty();
  }

  private static Optional<String> difference(Experiment experiment, Need need) {
    // A node with shards needs no test examples, unless it evaluates
    DataFingerprint own =
        experiment.train().access() == ExampleAccess.STREAMED
            ? new DataFingerprint(
                experiment.train().fingerprint(), need.data().test(), need.data().model())
            : experiment.fingerprint();
    return own.difference(need.data(), "here", "at the parameter server");
  }

  /** The test examples, which are the server's. */
  Dataset test() {
    if (experiment.train().access() == ExampleAccess.STREAMED
        && !experiment.test().fingerprint().equals(need.data().test())) {
      throw new UserException(
          "test-file has other examples here than at the parameter server; copy it again");
    }
    return experiment.test();
  }

  @Override
  public void close() {
    replica.close();
  }
}
