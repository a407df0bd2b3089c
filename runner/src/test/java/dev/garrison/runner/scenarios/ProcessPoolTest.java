package dev.garrison.runner.scenarios;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.NodeProcess;
import dev.garrison.cluster.TestRuns;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerPoolContract;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.experiments.Experiment;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Workers in another process, which serves one run after the other. */
@Tag("process")
@Tag("long")
class ProcessPoolTest extends WorkerPoolContract {
  private static NodeProcess node;

  @BeforeAll
  static void start() throws IOException {
    node = NodeProcess.start(0, Optional.empty());
  }

  @AfterAll
  static void end() throws InterruptedException {
    node.close();
  }

  @Override
  protected WorkerPool open(Experiment experiment, WorkerSettings settings, ChosenCodec codec) {
    NodeAddress address =
        new NodeAddress(new TaskId("workers", 0), HostAndPort.fromParts("127.0.0.1", node.port()));
    return TestRuns.pool(
        ImmutableList.of(address),
        Optional.empty(),
        experiment,
        settings,
        codec,
        FixedTimeout.none(),
        1,
        0,
        Optional.empty(),
        () -> false);
  }
}
