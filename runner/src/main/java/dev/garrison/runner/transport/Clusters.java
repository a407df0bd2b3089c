package dev.garrison.runner.transport;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import dev.garrison.cluster.ArrivalWindow;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.pools.RunUpdates;
import dev.garrison.cluster.remote.DataOffer;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.traits.SendsFiles;
import dev.garrison.runner.config.ClusterConfig;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.RunNotes;
import java.time.Duration;
import java.util.Optional;

/** What the transports of clusters have in common. */
final class Clusters {
  private Clusters() {}

  /**
   * The run's cluster.
   *
   * @throws UserException if there is no cluster
   */
  static ClusterConfig of(RunConfig config) {
    String name = config.transport().name();
    return config
        .cluster()
        .orElseThrow(() -> new UserException(name + ": needs a cluster; name one with --server"));
  }

  /** Refuses a job that evaluates. */
  static void evaluateHere(RunConfig config) {
    if (of(config).evaluator().isPresent()) {
      throw new UserException(
          "%s: the parameter server evaluates; give --ev-job-name %s"
              .formatted(config.transport().name(), of(config).serverJob()));
    }
  }

  /** The files that the run's nodes may get. */
  static DataOffer offer(RunConfig config, TransportRun run, RunNotes notes) {
    if (!config.cluster().orElseThrow().sendsData()
        || !(run.experiment() instanceof SendsFiles files)) {
      return DataOffer.none();
    }
    return DataOffer.of(
        Maps.filterKeys(
            run.registry().spelled(Experiment.KIND, run.setup().experiment()).args(),
            files.sentArguments()::contains),
        line -> notes.put("data sent", line));
  }

  /**
   * The pool of Garrison's own nodes.
   *
   * @param longest wait for enough of them, unless the user says another; empty for no limit
   */
  static WorkerPool pool(
      RunConfig config,
      TransportRun run,
      ImmutableList<Route> nodes,
      Optional<Duration> longest,
      DataOffer data,
      RunNotes notes) {
    ClusterConfig cluster = of(config);
    CrowdedHosts.check(config, nodes.stream().map(Route::host).toList(), notes);
    RemotePool pool =
        new RemotePool(
            nodes,
            run.setup(),
            RunUpdates.of(run.registry(), run.setup()),
            config.behaviour().stepWait().timeout(),
            run.needed(),
            cluster.resync(),
            cluster.udp(),
            run.stopAsked(),
            config.behaviour().longestWait().or(() -> longest),
            config
                .arrivals()
                .map(some -> new ArrivalWindow(some.buffer(), some.beforeTheRule(config)::weight)),
            config.numerics().oneDnn(),
            config.audit().isOn()
                || !run.setup().workers().batches().isEmpty()
                || !run.setup().workers().code().isEmpty(),
            cluster.spec().job(cluster.serverJob()).get(0).getPort(),
            data);
    if (config.hasRemoteOwners()) {
      pool.awaitAsOwners(notes::pace);
    }
    return pool;
  }
}
