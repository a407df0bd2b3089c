package dev.garrison.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.net.InetAddresses;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.cluster.udp.DatagramFormat;
import dev.garrison.cluster.udp.DatagramSender;
import dev.garrison.cluster.udp.MissingValues;
import dev.garrison.cluster.udp.UdpOptions;
import dev.garrison.cluster.wire.proto.Datagrams;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.core.files.UncheckedIo;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose datagrams lag behind its answers. */
@Tag("gate")
@Timeout(600)
class LateDatagramsTest {
  private static final int WORKERS = WorkerPoolContract.WORKERS;
  private static final float[] ROW = WorkerPoolContract.START;

  private final ScheduledExecutorService network = Executors.newSingleThreadScheduledExecutor();
  private volatile DatagramSender sender;

  @AfterEach
  void close() {
    network.close();
    sender.close();
  }

  private FakeNode node(int lagMillis) {
    return new FakeNode((line, message) -> {
      if (message.hasOpen()) {
        connect(message.getOpen().getDatagrams());
        line.ready();
      }
      answer(line, message, lagMillis);
    });
  }

  private void connect(Datagrams plan) {
    InetSocketAddress server =
        new InetSocketAddress(InetAddresses.forString("127.0.0.1"), plan.getPort());
    DatagramFormat format = new DatagramFormat(plan.getSize(), new Float32());
    byte[] key = plan.getKey().toByteArray();
    UncheckedIo.run(() -> sender = new DatagramSender(server, plan.getNode(), key, format, 0));
  }

  private void answer(FakeNode.Line line, ToNode message, int lagMillis) {
    long step = message.getStep().getStep();
    for (int worker : message.getStep().getWorkersList()) {
      line.answered(worker, step, true);
      var _ =
          network.schedule(
              () -> sender.send(worker, step, new Payload.Floats(ROW)),
              lagMillis,
              TimeUnit.MILLISECONDS);
    }
  }

  private static RemotePool pool(FakeNode node, Duration timeout) {
    return TestRuns.pool(
        ImmutableList.of(node.address(TestNodes.slot(0))),
        Optional.empty(),
        new ToyExperiment(),
        WorkerPoolContract.settings(0),
        ChosenCodec.FLOAT32,
        new FixedTimeout(timeout),
        1,
        0,
        Optional.of(new UdpOptions(WORKERS, 0, MissingValues.NAN)),
        () -> false);
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 200})
  void noProposalIsLostFromTheFirstStepOn(int lagMillis) {
    try (FakeNode node = node(lagMillis);
        RemotePool pool = pool(node, TestRuns.LONG)) {
      for (int step = 0; step < 2; step++) {
        assertArrayEquals(
            Collections.nCopies(WORKERS, ROW).toArray(float[][]::new),
            WorkerPoolContract.rows(pool, step));
      }
    }
  }

  @Test
  void theWaitEndsAtTheTimeoutEvenIfTheStepLacksProposals() {
    // The server would wait a second for these datagrams
    try (FakeNode node = node(900);
        RemotePool pool = pool(node, Duration.ofMillis(200))) {
      assertEquals(0, WorkerPoolContract.rows(pool, 0).length);
    }
  }
}
