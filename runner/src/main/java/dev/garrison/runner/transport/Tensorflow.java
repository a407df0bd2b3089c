package dev.garrison.runner.transport;

import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.tensorflow.OpenServers;
import dev.garrison.cluster.tensorflow.TensorFlowPool;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Internal;
import dev.garrison.experiments.JvmModel;
import dev.garrison.runner.config.ClusterConfig;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.RunNotes;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Supports;
import java.time.Duration;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Has stock TensorFlow servers compute the gradients. This process is their client and listens on
 * nothing.
 */
@Plugin(
    name = "tensorflow",
    summary = "gradients on stock TensorFlow servers, without any protection")
@Supports({})
public final class Tensorflow implements Transport {
  private static final Logger LOG = LogManager.getLogger();

  private final RunConfig config;
  private final ClusterConfig cluster;
  private final Duration timeout;
  private RunNotes notes = new RunNotes();

  /**
   * @param seconds after which TensorFlow gives a gradient up
   * @throws UserException without {@code --insecure}, or for a public address
   */
  public Tensorflow(
      RunConfig config,
      @Arg(
              name = "timeout",
              value = "30",
              min = 1,
              help = "seconds after which a server that does not answer counts as lost")
          int seconds) {
    this.config = config;
    this.timeout = Duration.ofSeconds(seconds);
    this.cluster = Clusters.of(config);
    Clusters.evaluateHere(config);
    OpenServers.check(cluster.spec(), cluster.credentials().isEmpty());
    LOG.warn(OpenServers.WARNING);
  }

  @Internal
  @Override
  public void reportTo(RunNotes ofRun) {
    notes = ofRun;
  }

  @Override
  public WorkerPool open(TransportRun run) {
    if (run.experiment().model() instanceof JvmModel) {
      throw UserException.option(
          HostFlags.TRANSPORT.name(),
          "tensorflow",
          "its servers cannot compute jvm-logistic; take logistic");
    }
    CrowdedHosts.check(config, cluster.workers().stream().map(NodeAddress::host).toList(), notes);
    return new TensorFlowPool(
        cluster.workers(),
        run.registry(),
        run.experiment(),
        run.replica(),
        run.setup().workers(),
        run.setup().codec().codec(),
        new TensorFlowPool.Patience(
            config.behaviour().stepWait().timeout(),
            timeout,
            run.needed(),
            config.behaviour().longestWait(),
            run.stopAsked()));
  }
}
