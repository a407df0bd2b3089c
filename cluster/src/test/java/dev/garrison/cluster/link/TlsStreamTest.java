package dev.garrison.cluster.link;

import static dev.garrison.cluster.tls.ProviderContexts.NODE;
import static dev.garrison.cluster.tls.ProviderContexts.OTHER_NODE;
import static dev.garrison.cluster.tls.ProviderContexts.SERVER;
import static dev.garrison.cluster.tls.ProviderContexts.dialling;
import static dev.garrison.cluster.tls.ProviderContexts.listening;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.accounts.ManualClock;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.testing.Nightly;
import dev.garrison.testing.Tier;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Both libraries of TLS, over a connection in memory that fragments and may damage their bytes. */
@Tag("gate")
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TlsStreamTest {
  private static final long SEED = Nightly.seed(20270105);
  private static final int DAMAGES = Nightly.tries(Tier.choose(40, 1_000));

  /** Turns after which a connection that has not finished counts as stalled. */
  private static final int TURNS = 2_000;

  private final SplittableRandom random = new SplittableRandom(SEED);

  /** One end, which sends random bytes and keeps what it receives. */
  private final class End {
    final SSLEngine engine;
    final TlsStream stream;
    final ByteBuffer sending;
    final ByteBuffer received;

    End(SSLEngine engine, ByteBuffer incoming, ByteBuffer outgoing, int bytes) {
      this.engine = engine;
      this.stream = new TlsStream(new MemoryChannel(incoming, outgoing, random), engine);
      this.sending = ByteBuffer.allocate(bytes);
      this.received = ByteBuffer.allocate(bytes + ByteStream.RECORD);
      random.nextBytes(sending.array());
    }

    void turn() throws IOException {
      if (stream.read(received) < 0) {
        throw new EOFException();
      }
      stream.write(sending);
      stream.flush();
    }

    void assertHasOnlyWhatWasSentBy(End other) {
      int count = received.position();
      assertEquals(other.sending.slice(0, count), received.slice(0, count), "seed " + SEED);
    }
  }

  private final class Pair implements AutoCloseable {
    final ByteBuffer down = ByteBuffer.allocate(100_000).flip();
    final ByteBuffer up = ByteBuffer.allocate(100_000).flip();
    final End server;
    final End node;

    Pair(SslContext dialling, SslContext listening, int bytes) {
      UnpooledByteBufAllocator buffers = UnpooledByteBufAllocator.DEFAULT;
      this.server =
          new End(dialling.newEngine(buffers, TlsContexts.HOST_NAME, -1), up, down, bytes);
      this.node = new End(listening.newEngine(buffers), down, up, bytes);
    }

    boolean isDone() {
      int bytes = server.sending.capacity();
      return server.received.position() == bytes && node.received.position() == bytes;
    }

    void run(Runnable between) throws IOException {
      for (int turn = 0; turn < TURNS && !isDone(); turn++) {
        server.turn();
        between.run();
        node.turn();
        between.run();
      }
    }

    @Override
    public void close() {
      server.stream.release();
      node.stream.release();
      server.assertHasOnlyWhatWasSentBy(node);
      node.assertHasOnlyWhatWasSentBy(server);
    }
  }

  @ParameterizedTest
  @CsvSource({"OPENSSL, OPENSSL", "OPENSSL, JDK", "JDK, OPENSSL", "JDK, JDK"})
  void bytesArriveInBothDirections(SslProvider server, SslProvider node) throws IOException {
    try (Pair pair = new Pair(dialling(SERVER, server), listening(NODE, node), 1_000_000)) {
      pair.run(() -> {});
      assertTrue(pair.isDone(), "seed " + SEED);
      assertEquals("TLSv1.3", pair.node.engine.getSession().getProtocol());
    }
  }

  @Test
  void aNodePaysForEachRecord() {
    SslProvider provider = SslProvider.OPENSSL;
    try (Pair pair = new Pair(dialling(SERVER, provider), listening(NODE, provider), 100_000)) {
      pair.server.stream.chargeTo(new Account(() -> "node", new ManualClock()));
      IOException e =
          assertThrows(
              IOException.class,
              () -> {
                while (pair.server.received.position() < 20_000) {
                  pair.node.sending.limit(pair.node.sending.position() + 1);
                  pair.node.turn();
                  pair.server.turn();
                }
              });
      assertEquals("cut off for a while, since it sent more than it was asked for", e.getMessage());
    }
  }

  /** The JDK asks for new keys after 128 GiB, which a long run reaches. */
  @ParameterizedTest
  @EnumSource(names = {"OPENSSL", "JDK"})
  void aChangeOfKeysLosesNothing(SslProvider node) throws IOException {
    try (Pair pair =
        new Pair(dialling(SERVER, SslProvider.JDK), listening(NODE, node), 1_000_000)) {
      while (pair.server.received.position() == 0) {
        pair.server.turn();
        pair.node.turn();
      }
      assertTrue(pair.server.sending.hasRemaining());
      pair.server.engine.beginHandshake();
      pair.run(() -> {});
      assertTrue(pair.isDone(), "seed " + SEED);
    }
  }

  @Test
  void endlessChangesOfKeysCannotGrowTheBuffers() throws IOException {
    SslProvider jdk = SslProvider.JDK;
    try (Pair pair = new Pair(dialling(SERVER, jdk), listening(NODE, jdk), 1_000_000)) {
      while (pair.node.received.position() == 0) {
        pair.server.turn();
        pair.node.turn();
      }
      // The server now never reads, so the node's answers pile up behind its data
      SSLException e =
          assertThrows(
              SSLException.class,
              () -> {
                while (true) {
                  pair.server.engine.beginHandshake();
                  pair.server.stream.write(pair.server.sending);
                  while (!pair.server.stream.flush() || pair.down.hasRemaining()) {
                    pair.node.turn();
                  }
                  ByteBuffer update = ByteBuffer.allocate(ByteStream.RECORD);
                  pair.server.engine.wrap(ByteBuffer.allocate(0), update);
                  pair.down.compact().put(update.flip()).flip();
                }
              });
      assertEquals("the other end does not read the answers to its messages", e.getMessage());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"OPENSSL", "JDK"})
  void aWrongCertificateGetsNoByteAcrossInEitherDirection(SslProvider provider) {
    try (Pair stranger = new Pair(dialling(OTHER_NODE, provider), listening(NODE, provider), 99);
        Pair impostor = new Pair(dialling(SERVER, provider), listening(OTHER_NODE, provider), 99)) {
      assertThrows(SSLException.class, () -> stranger.run(() -> {}));
      assertEquals(0, stranger.node.received.position());
      assertEquals(0, stranger.node.sending.position());
      assertThrows(SSLException.class, () -> impostor.run(() -> {}));
      assertEquals(0, impostor.server.received.position());
      assertEquals(0, impostor.server.sending.position());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"OPENSSL", "JDK"})
  void damagedBytesEndOrStallTheConnectionAndAreNeverDelivered(SslProvider provider) {
    SslContext dialling = dialling(SERVER, provider);
    SslContext listening = listening(NODE, provider);
    int failures = 0;
    for (int i = 0; i < DAMAGES; i++) {
      try (Pair pair = new Pair(dialling, listening, 50_000)) {
        ByteBuffer victim = random.nextBoolean() ? pair.up : pair.down;
        pair.run(() -> {
          if (victim.hasRemaining() && random.nextInt(10) == 0) {
            int at = victim.position() + MemoryChannel.size(random, victim.remaining() - 1);
            victim.put(at, (byte) (victim.get(at) ^ (1 + random.nextInt(255))));
          }
        });
      } catch (IOException e) {
        assertEquals(0, e.getSuppressed().length, "seed " + SEED + ": false bytes were delivered");
        failures++;
      }
    }
    assertTrue(failures > DAMAGES / 2, "seed " + SEED + ": " + failures);
  }
}
