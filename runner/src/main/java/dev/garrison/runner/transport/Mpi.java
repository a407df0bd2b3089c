package dev.garrison.runner.transport;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.mpi.MpiWorld;
import dev.garrison.core.Plugin;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Internal;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.RunNotes;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Supports;
import java.time.Duration;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Runs the workers on the other ranks of an MPI job, of which this process is rank 0. */
@Plugin(name = "mpi", summary = "workers on the other ranks of an MPI job, point to point")
@Supports({
  Feature.BUFFERING,
  Feature.DATAGRAMS,
  Feature.RESYNC,
  Feature.PRIVACY,
  Feature.NODE_DATA
})
public final class Mpi implements Transport {
  private static final Logger LOG = LogManager.getLogger();

  /** What Open MPI 4 and 5 set for --enable-recovery and for ULFM. */
  private static final ImmutableList<String> RECOVERY =
      ImmutableList.of(
          "OMPI_MCA_orte_enable_recovery",
          "PRTE_MCA_prte_enable_recovery",
          "OMPI_MCA_mpi_ft_enable");

  /** A dead rank never comes back, so a run with too few must not wait for ever. */
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

  private final RunConfig config;
  private final MpiWorld world;
  private RunNotes notes = new RunNotes();

  /**
   * Joins the other ranks.
   *
   * @throws UserException if this is not rank 0 of a job with a rank for each node
   */
  public Mpi(RunConfig config) {
    this.config = config;
    this.world = MpiWorld.get();
    if (world.rank().rank() != 0 || config.cluster().isEmpty()) {
      throw HostFlags.MPI.refusal("have mpirun start garrison task in place of garrison train");
    }
    int nodes = Clusters.of(config).workers().size();
    Clusters.evaluateHere(config);
    if (world.rank().size() != nodes + 1) {
      throw HostFlags.SERVER.refusal(
          "has %d worker nodes, and there are %d ranks; start %d"
              .formatted(nodes, world.rank().size(), nodes + 1));
    }
    boolean recovers =
        RECOVERY.stream()
            .map(System::getenv)
            .anyMatch(value -> "1".equals(value) || "true".equals(value));
    LOG.warn(
        "MPI: {}; messages are neither encrypted nor authenticated",
        recovers
            ? "the workers of a rank that dies are missing from then on"
            : "a rank that dies ends the whole job, unless Open MPI runs with --enable-recovery or ULFM");
  }

  @Internal
  @Override
  public void reportTo(RunNotes ofRun) {
    notes = ofRun;
  }

  @Override
  public WorkerPool open(TransportRun run) {
    return Clusters.pool(
        config,
        run,
        world.routes(),
        Optional.of(LONGEST_WAIT),
        Clusters.offer(config, run, notes),
        notes);
  }
}
