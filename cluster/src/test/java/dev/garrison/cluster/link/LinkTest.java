package dev.garrison.cluster.link;

import static dev.garrison.cluster.link.MessageReaderTest.prefix;
import static dev.garrison.cluster.tls.ProviderContexts.NODE;
import static dev.garrison.cluster.tls.ProviderContexts.SERVER;
import static dev.garrison.cluster.tls.ProviderContexts.dialling;
import static dev.garrison.cluster.tls.ProviderContexts.listening;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Bytes;
import dev.garrison.cluster.listen.ConnectionLimits;
import dev.garrison.cluster.listen.ManyAddresses;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.FrameMarshaller;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Open links whose other end is slow, silent or hostile. */
class LinkTest extends LinkSuite {
  private static final byte[] GREETING = "garrison".getBytes(US_ASCII);
  private static final byte[] PING = prefix(1, 0);
  private static final Timing HASTY =
      new Timing(NEVER, Duration.ofMillis(10), Duration.ofMillis(50));

  /** Far more than the buffers of a link and of two sockets hold. */
  private static final int MAX_BUFFERED_FRAMES = 1000;

  /** Dials a socket that greets, sends these bytes, and then neither reads nor writes. */
  private Dialled dialScripted(Timing timing, byte... sent) throws IOException {
    ServerSocket node = closing(new ServerSocket(0, 9, LOOPBACK));
    Dialled server = dial(node.getLocalPort(), Optional.empty(), timing);
    closing(node.accept()).getOutputStream().write(Bytes.concat(GREETING, sent));
    return server;
  }

  /** Sends frames as long as the link is ready; returns how many. */
  private static int fill(Dialled server) {
    int frames = 0;
    while (server.call.isReady()) {
      server.call.sendMessage(new Frame.Raw<>(new byte[FrameMarshaller.LONGEST]));
      frames++;
      assertTrue(frames < MAX_BUFFERED_FRAMES);
    }
    return frames;
  }

  @Test
  void aNodeThatFallsSilentInsideAFrameIsLost() throws IOException {
    Dialled server = dialScripted(HASTY, prefix(0, 9));
    assertTrue(server.ended.join().getDescription().startsWith("no sign of life"));
    assertTrue(server.frames.isEmpty());
  }

  @Test
  void aFrameAboveTheLimitIsRefusedByItsPrefix() throws IOException {
    Status status = dialScripted(PATIENT, prefix(0, -1)).ended.join();
    assertEquals(Status.Code.RESOURCE_EXHAUSTED, status.getCode());
    assertEquals(
        "a message of kind 0: expected 0 to 262172 bytes, got 4294967295", status.getDescription());
  }

  @Test
  void aFloodOfPingsEndsTheConnection() throws IOException {
    byte[] flood = new String(PING, US_ASCII).repeat(17).getBytes(US_ASCII);
    assertEquals("too many pings", dialScripted(PATIENT, flood).ended.join().getDescription());
  }

  @Test
  void aBusyNodePingsAndDoesNotBlameTheServerForWhatItHasNotRead() throws Exception {
    Socket server = closing(new Socket(LOOPBACK, node(Optional.empty(), HASTY).port()));
    server.getOutputStream().write(Bytes.concat(GREETING, prefix(0, 1), new byte[1]));
    assertArrayEquals(GREETING, server.getInputStream().readNBytes(GREETING.length));
    // These take four times as long as the silence that it tolerates
    for (int i = 0; i < 20; i++) {
      assertArrayEquals(PING, server.getInputStream().readNBytes(PING.length));
    }
    Accepted node = accepted.take();
    assertTrue(node.sizes.isEmpty());
    node.call.request(1);
    assertEquals(1, node.sizes.take());
    node.ended.join();
  }

  @Test
  void aBusyNodeNoticesThatTheServerHasHungUp() throws Exception {
    Dialled server = dial(node(Optional.empty(), PATIENT).port(), Optional.empty(), PATIENT);
    Accepted node = accepted.take();
    server.call.cancel("over", null);
    assertEquals(Status.Code.CANCELLED, server.ended.join().getCode());
    node.ended.join();
  }

  @Tag("gate")
  @ParameterizedTest
  @EnumSource(names = {"OPENSSL", "JDK"})
  void aNodeThatDoesNotReadHoldsUpNoOtherAndLosesNothing(SslProvider provider) throws Exception {
    int port = node(Optional.of(listening(NODE, provider)), PATIENT).port();
    Dialled toStalled = dial(port, Optional.of(dialling(SERVER, provider)), PATIENT);
    Accepted stalled = accepted.take();
    Dialled toReading = dial(port, Optional.of(dialling(SERVER, provider)), PATIENT);
    Accepted reading = accepted.take();
    reading.call.request(Integer.MAX_VALUE);
    int buffered = 0;
    for (int i = 0; i < 40; i++) {
      buffered += fill(toStalled);
      toReading.call.sendMessage(new Frame.Raw<>(new byte[FrameMarshaller.LONGEST]));
      assertEquals(FrameMarshaller.LONGEST, reading.sizes.take());
    }
    assertTrue(stalled.sizes.isEmpty());
    // The other direction is independent of it
    stalled.call.sendMessage(new Frame.Raw<>(new byte[7]));
    assertEquals(7, toStalled.frames.take().size());
    toStalled.ready.drainPermits();
    buffered += fill(toStalled);
    stalled.call.request(buffered);
    for (int i = 0; i < buffered; i++) {
      assertEquals(FrameMarshaller.LONGEST, stalled.sizes.take());
    }
    toStalled.ready.acquire();
  }

  @Test
  void aNodesLastFrameAndItsReasonArriveWhileTheServerStillSends() throws Exception {
    Dialled server = dial(node(Optional.empty(), PATIENT).port(), Optional.empty(), PATIENT);
    Accepted node = accepted.take();
    fill(server);
    node.call.sendMessage(new Frame.Raw<>(new byte[7]));
    node.call.close(Status.ABORTED.withDescription("connected\nanew"), new Metadata());
    Status status = server.ended.join();
    assertEquals(Status.Code.ABORTED, status.getCode());
    assertEquals("connected?anew", status.getDescription());
    assertEquals(7, server.frames.remove().size());
  }

  @Test
  void aStoppedNodeSaysSoAndBothEndsLeaveNoThread() throws Exception {
    LinkServer node = node(Optional.empty(), PATIENT);
    InetSocketAddress address = new InetSocketAddress(LOOPBACK, node.port());
    LinkChannel channel = new LinkChannel(() -> List.of(address), Optional.empty());
    Dialled server = dial(channel);
    AcceptedCall call = (AcceptedCall) accepted.take().call;
    assertFalse(call.link().isReleased());
    node.close();
    assertTrue(call.link().isReleased());
    assertEquals("it was stopped", server.ended.join().getDescription());
    assertTrue(channel.shutdown().awaitTermination(5, TimeUnit.MINUTES));
  }

  @Test
  void aFailureAtTheNodesEndIsNamed() throws Exception {
    Socket server = greeted(node(Optional.empty(), PATIENT).port());
    server.shutdownOutput();
    String said = new String(server.getInputStream().readAllBytes(), US_ASCII);
    assertEquals(
        "the connection broke at its end (nothing more could be received); check the network on the way",
        said.substring(Message.PREFIX + 1));
  }

  private Socket greeted(int port) throws IOException {
    Socket socket = closing(new Socket(LOOPBACK, port));
    socket.getOutputStream().write(GREETING);
    assertArrayEquals(GREETING, socket.getInputStream().readNBytes(GREETING.length));
    return socket;
  }

  @Test
  void oneAddressGetsOnlyItsShareOfTheConnections() throws Exception {
    int port = node(Optional.empty(), PATIENT, new ConnectionLimits(9, 1, NEVER)).port();
    greeted(port);
    assertEquals(-1, closing(new Socket(LOOPBACK, port)).getInputStream().read());
    assertFalse(accepted.take().call.isCancelled());
  }

  @ParameterizedTest
  @CsvSource({"256, 16", "16, 256"})
  void silentConnectionsDoNotKeepTheServerOut(int connections, int perAddress) throws Exception {
    ConnectionLimits limits = new ConnectionLimits(connections, perAddress, NEVER);
    int port = node(Optional.of(listening(NODE, SslProvider.OPENSSL)), PATIENT, limits).port();
    List<Socket> silent = new ArrayList<>();
    for (int i = 0; i < 16; i++) {
      silent.add(closing(new Socket(LOOPBACK, port)));
    }
    Dialled server = dial(port, Optional.of(dialling(SERVER, SslProvider.OPENSSL)), PATIENT);
    while (!server.ready.tryAcquire(10, TimeUnit.MILLISECONDS)) {
      assertFalse(server.ended.isDone(), "the server was refused");
    }
    // Each further one replaces the oldest of its kind, and never the server
    for (int i = 0; i < 20; i++) {
      silent.get(i).getInputStream().readAllBytes();
      silent.add(closing(new Socket(LOOPBACK, port)));
    }
    Accepted node = accepted.take();
    node.call.sendMessage(new Frame.Raw<>(new byte[7]));
    assertEquals(7, server.frames.take().size());
  }

  @Test
  void aFloodSparesTheServersAddress() throws Exception {
    int port = node(Optional.empty(), PATIENT, new ConnectionLimits(8, 4, NEVER)).port();
    greeted(port);
    accepted.take();
    ManyAddresses.assertDisplaceOnlyEachOther(port, 8);
  }

  @Test
  @Tag("gate")
  void fiveHundredReconnectionsLeaveNoBuffersBehind() throws Exception {
    BufferPoolMXBean direct =
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter(pool -> pool.getName().equals("direct"))
            .findAny()
            .orElseThrow();
    long before = direct.getMemoryUsed();
    LinkServer node = node(Optional.of(listening(NODE, SslProvider.OPENSSL)), PATIENT);
    Optional<SslContext> tls = Optional.of(dialling(SERVER, SslProvider.OPENSSL));
    InetSocketAddress address = new InetSocketAddress(LOOPBACK, node.port());
    // These stay reachable, as the links of long connections do until a full collection
    List<Object> ends = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      LinkChannel channel = new LinkChannel(() -> List.of(address), tls, PATIENT);
      Dialled server = dial(channel);
      Accepted end = accepted.take();
      end.call.request(1);
      server.call.sendMessage(new Frame.Raw<>(new byte[7]));
      end.sizes.take();
      assertTrue(channel.shutdownNow().awaitTermination(5, TimeUnit.MINUTES));
      ((AcceptedCall) end.call).link().awaitEnd(System.nanoTime() + NEVER.toNanos());
      ends.add(List.of(server, end));
    }
    long grown = direct.getMemoryUsed() - before;
    // One chunk of a queue for each would be four times as much
    assertTrue(grown < 8 << 20, grown + " bytes after " + ends.size() + " connections");
  }
}
