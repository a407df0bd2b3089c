package dev.garrison.runner.transport;

import dev.garrison.cluster.InProcessPool;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.core.Plugin;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Internal;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Supports;

/** Runs all workers in this process, where they share its cores. */
@Plugin(name = "in-process", summary = "all workers in this process, without a network")
@Supports({Feature.BUFFERING, Feature.PRIVACY})
public final class InProcess implements Transport {
  private final RunConfig config;

  /**
   * @throws UserException if the run has a cluster
   */
  public InProcess(RunConfig config) {
    if (config.cluster().isPresent()) {
      throw new UserException(
          "in-process: --server names other machines; leave one of the two out");
    }
    if (config.peers().isPresent()) {
      throw new UserException(
          "in-process: --peers names other processes; leave one of the two out");
    }
    this.config = config;
  }

  @Override
  public WorkerPool open(TransportRun run) {
    InProcessPool pool =
        new InProcessPool(
            run.registry(),
            run.experiment(),
            run.replica(),
            run.setup().workers(),
            run.setup().codec().codec(),
            lanes(),
            config.behaviour().stepWait().timeout());
    if (!config.audit().isOn()) {
      pool.allowJointGradients();
    }
    return pool;
  }

  /** Opens a pool whose rows stay on the replica's device; see {@link InProcessPool#onDevice}. */
  @Internal
  public WorkerPool openOnDevice(TransportRun run) {
    return InProcessPool.onDevice(
        run.registry(), run.experiment(), run.replica(), run.setup().workers(), lanes());
  }

  @Override
  public int lanes() {
    int cores = Runtime.getRuntime().availableProcessors();
    return Math.min(
        config.population().workers(), Math.max(1, cores / config.numerics().workerThreads()));
  }
}
