package dev.garrison.cluster.tensorflow;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.TestRuns;
import dev.garrison.cluster.ToyExperiment;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerPoolContract;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.TensorFlowServer;
import dev.garrison.testing.Engines;
import dev.garrison.testing.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Two real servers, which end with this JVM. */
@Tag("extras")
class TensorFlowPoolTest extends WorkerPoolContract {
  private static ImmutableList<NodeAddress> servers;

  private final PluginRegistry registry = TestRuns.registry();
  private final ToyExperiment toy = TestRuns.experiment();
  private final Replica replica =
      new Replica(toy.model(), toy.train().shape(), ReplicaOptions.defaults());

  @BeforeAll
  static void start() throws IOException {
    Engines.assume();
    int[] ports = FreePorts.take(2);
    servers =
        IntStream.range(0, 2)
            .mapToObj(k ->
                new NodeAddress(
                    new TaskId("workers", k), HostAndPort.fromParts("127.0.0.1", ports[k])))
            .collect(ImmutableList.toImmutableList());
    servers.forEach(server ->
        TensorFlowServer.start("workers", server.slot().index(), server.address(), 1, true));
  }

  @AfterEach
  void close() {
    replica.close();
    registry.close();
  }

  @Override
  protected WorkerPool open(Experiment experiment, WorkerSettings settings, ChosenCodec codec) {
    Duration minute = Duration.ofMinutes(1);
    WorkerPool pool =
        new TensorFlowPool(
            servers,
            registry,
            experiment,
            replica,
            settings,
            codec.codec(),
            new TensorFlowPool.Patience(
                FixedTimeout.none(), minute, 1, Optional.of(minute), () -> false));
    pool.awaitReady(minute);
    return pool;
  }
}
