package dev.garrison.cluster.remote;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.ByteSource;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.TestNodes;
import dev.garrison.cluster.TestRuns;
import dev.garrison.cluster.TrafficMeter;
import dev.garrison.cluster.WorkerTallies;
import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.accounts.ManualClock;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.cluster.wire.proto.Ready;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.Version;
import dev.garrison.experiments.Parameters;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The server's link to a mock node, with a timer whose tasks the test runs. */
@Tag("gate")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NodeLinkTest {
  private record Task(Runnable action, long millis) {}

  private final BlockingQueue<Task> tasks = new LinkedBlockingQueue<>();
  private final Semaphore changes = new Semaphore(0);
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(0) {
        @Override
        public ScheduledFuture<?> schedule(Runnable action, long delay, TimeUnit unit) {
          tasks.add(new Task(action, unit.toMillis(delay)));
          return null;
        }
      };
  private ServerSocket port;
  private NodeLink link;

  @BeforeEach
  void dial() throws IOException {
    port = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
    HostAndPort address = HostAndPort.fromParts("127.0.0.1", port.getLocalPort());
    link =
        new NodeLink(
            new Dialler(new NodeAddress(new TaskId("workers", 0), address), Optional.empty()),
            new OpenMessage(TestRuns.toy().build(), ByteSource.empty(), DataOffer.none()),
            new Float32(),
            ImmutableMap.of(),
            new WorkerTallies(2),
            Optional.empty(),
            timer,
            changes::release);
    link.dial();
  }

  @AfterEach
  void close() throws IOException {
    link.close();
    port.close();
  }

  /**
   * Accepts the connection as a node that gets ready, and has it sent more than any socket holds.
   */
  private Socket nodeWithBacklog() throws IOException, InterruptedException {
    Socket node = port.accept();
    Ready ready = Ready.newBuilder().setVersion(Version.read()).build();
    byte[] message = ToServer.newBuilder().setReady(ready).build().toByteArray();
    ByteBuffer bytes = ByteBuffer.allocate(14 + message.length).order(ByteOrder.LITTLE_ENDIAN);
    bytes.put("garrison".getBytes(US_ASCII)).put((byte) 0).putInt(1 + message.length);
    node.getOutputStream().write(bytes.put((byte) 0).put(message).array());
    changes.acquire();
    assertEquals(15_000, tasks.take().millis());
    try (Parameters parameters = Parameters.copyOf(new float[1 << 24])) {
      assertTrue(link.askEvaluation(0, parameters));
    }
    return node;
  }

  @Test
  void aNodeThatReadsNothingIsDisconnectedAfterAMinuteWithoutAFurtherStep() throws Exception {
    try (Socket node = nodeWithBacklog()) {
      long millis = 0;
      // The task after the last check is the next dialling, which comes sooner than a check
      for (Task next = tasks.take(); next.millis() == 5000; next = tasks.take()) {
        millis += next.millis();
        next.action().run();
      }
      assertFalse(link.isReady());
      assertTrue(node.isConnected());
      // The first check sees the bytes that the sockets took
      assertTrue(millis > 60_000, "after " + millis + " ms");
    }
  }

  @Test
  void aNodeThatReadsSlowlyStaysConnected() throws Exception {
    try (Socket node = nodeWithBacklog()) {
      byte[] some = new byte[1 << 16];
      for (int halfMinute = 0; halfMinute < 6; halfMinute++) {
        long before = link.traffic().sent();
        while (link.traffic().sent() == before) {
          assertTrue(node.getInputStream().read(some) > 0);
        }
        for (int check = 0; check < 6; check++) {
          Task next = tasks.take();
          assertEquals(5000, next.millis());
          next.action().run();
        }
      }
      assertTrue(link.isReady());
    }
  }

  @Test
  void anEndedConnectionKeepsNoStateOnTheHeap() throws Exception {
    Socket node = nodeWithBacklog();
    WeakReference<StateReceiver> state =
        new WeakReference<>(link.askMemory(1, ImmutableMap.of()).orElseThrow());
    node.close();
    changes.acquire();
    // The timer's tasks still refer to the connection
    assertFalse(tasks.isEmpty());
    System.gc();
    assertNull(state.get());
  }

  /** Sends so many malformed frames on the next connection, and returns the dialling after it. */
  private Task afterJunk(int frames) throws IOException, InterruptedException {
    assertEquals(15_000, tasks.take().millis());
    try (Socket node = port.accept()) {
      ByteBuffer bytes = ByteBuffer.allocate(8 + 6 * frames).order(ByteOrder.LITTLE_ENDIAN);
      bytes.put("garrison".getBytes(US_ASCII));
      while (bytes.hasRemaining()) {
        bytes.put((byte) 0).putInt(1).put((byte) 7);
      }
      node.getOutputStream().write(bytes.array());
      node.shutdownOutput();
      return tasks.take();
    }
  }

  @Test
  void malformedFramesAddUpOverConnectionsAndPostponeTheNextDialling() throws Exception {
    // The penalty of 250 ms can pass before it is read, on a busy machine
    for (int attempt = 0; attempt < 10; attempt++) {
      afterJunk(20).action().run();
      // Without it, the second dialling comes within 200 ms
      if (afterJunk(20).millis() > 200) {
        return;
      }
      close();
      dial();
    }
    fail("the node was never cut off");
  }

  @Test
  void theNodesAccountPaysForTheRecordsOfItsConnection() throws Exception {
    Account account = new Account(() -> "node", new ManualClock());
    account.breach("lied");
    try (TestNodes nodes = new TestNodes(1, Optional.of(CertificateAuthority.create("aa")))) {
      Connection connection =
          new Connection(nodes.routes().getFirst().channel(), new TrafficMeter(), account);
      CompletableFuture<Connection.End> end = new CompletableFuture<>();
      connection.start(_ -> {}, end::complete);
      String reason = end.get().reason();
      assertTrue(reason.contains("cut off for a while, since it lied"), reason);
    }
  }

  @Test
  void aNodeThatHangsUpIsDialledLessAndLessOften() throws Exception {
    for (long most : new long[] {100, 200, 400, 800, 1600, 3200, 6400, 10_000, 10_000}) {
      assertEquals(15_000, tasks.take().millis());
      port.accept().close();
      Task dialling = tasks.take();
      assertTrue(dialling.millis() >= most / 2 && dialling.millis() <= most, dialling.toString());
      dialling.action().run();
    }
  }
}
