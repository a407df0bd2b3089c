package dev.garrison.cluster.link;

import static dev.garrison.cluster.tls.ProviderContexts.NODE;
import static dev.garrison.cluster.tls.ProviderContexts.SERVER;
import static dev.garrison.cluster.tls.ProviderContexts.dialling;
import static dev.garrison.cluster.tls.ProviderContexts.listening;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.cluster.tls.KeyUpdateHandler;
import dev.garrison.cluster.tls.KeyUpdates;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.testing.OwnJvm;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.Security;
import java.util.SplittableRandom;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KeyUpdatesTest {
  private static final int LIMIT = 4 << 20;

  /** Far more than the 32 records after which BoringSSL takes no further request. */
  private static final int IN_FLIGHT = 1 << 20;

  @Test
  void theLowestLimitCounts() {
    assertEquals(
        1L << 36,
        KeyUpdates.lowestLimit(
            "AES/GCM/NoPadding KeyUpdate 2^37, ChaCha20-Poly1305 keyupdate 2^36"));
    assertEquals(1000, KeyUpdates.lowestLimit("AES/GCM/NoPadding KeyUpdate 1000"));
    assertEquals(Long.MAX_VALUE, KeyUpdates.lowestLimit(null));
  }

  /** The JDK reads its limits once, so lower ones need a process of their own. */
  @Test
  @Tag("gate")
  void theJdkReadsPastItsLimitFromBoringSslAtEitherEnd() throws Exception {
    Process process = OwnJvm.brief(Download.class).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
  }

  /** Sends several times the limit from BoringSSL to the JDK, and throws if that fails. */
  static final class Download {
    private Download() {}

    public static void main(String[] args) throws IOException {
      Security.setProperty("jdk.tls.keyLimits", "AES/GCM/NoPadding KeyUpdate " + LIMIT);
      run(SslProvider.OPENSSL, SslProvider.JDK);
      run(SslProvider.JDK, SslProvider.OPENSSL);
      runInPipelines();
    }

    /** The same between Netty's handlers, which gRPC uses for sites and peers. */
    private static void runInPipelines() {
      UnpooledByteBufAllocator buffers = UnpooledByteBufAllocator.DEFAULT;
      SSLEngine boring =
          dialling(SERVER, SslProvider.OPENSSL).newEngine(buffers, TlsContexts.HOST_NAME, -1);
      SSLEngine jdk = listening(NODE, SslProvider.JDK).newEngine(buffers);
      EmbeddedChannel writer = new EmbeddedChannel(new SslHandler(boring));
      EmbeddedChannel reader = new EmbeddedChannel(new KeyUpdateHandler(), new SslHandler(jdk));
      while (!reader.pipeline().get(SslHandler.class).handshakeFuture().isDone()) {
        carry(writer, reader);
        carry(reader, writer);
      }
      // The limit falls early in the fourth burst
      int burst = 1_300_000;
      for (int i = 0; i < 10; i++) {
        writer.writeOutbound(Unpooled.wrappedBuffer(new byte[burst]));
        carry(writer, reader);
        carry(reader, writer);
      }
      int received = 0;
      for (ByteBuf some = reader.readInbound(); some != null; some = reader.readInbound()) {
        received += some.readableBytes();
        some.release();
      }
      assertEquals(10 * burst, received);
    }

    private static void carry(EmbeddedChannel from, EmbeddedChannel to) {
      for (ByteBuf some = from.readOutbound(); some != null; some = from.readOutbound()) {
        to.writeInbound(some);
      }
    }

    private static void run(SslProvider ofServer, SslProvider ofNode) throws IOException {
      SplittableRandom random = new SplittableRandom(1);
      ByteBuffer down = ByteBuffer.allocate(IN_FLIGHT).flip();
      ByteBuffer up = ByteBuffer.allocate(IN_FLIGHT).flip();
      UnpooledByteBufAllocator buffers = UnpooledByteBufAllocator.DEFAULT;
      TlsStream server =
          new TlsStream(
              new MemoryChannel(up, down, random),
              dialling(SERVER, ofServer).newEngine(buffers, TlsContexts.HOST_NAME, -1));
      TlsStream node =
          new TlsStream(
              new MemoryChannel(down, up, random), listening(NODE, ofNode).newEngine(buffers));
      TlsStream reader = ofServer == SslProvider.JDK ? server : node;
      TlsStream writer = ofServer == SslProvider.JDK ? node : server;
      ByteBuffer unsent = ByteBuffer.allocate(3 * LIMIT);
      random.nextBytes(unsent.array());
      ByteBuffer received = ByteBuffer.allocate(unsent.capacity() + ByteStream.RECORD);
      while (received.position() < unsent.capacity()) {
        writer.read(ByteBuffer.allocate(ByteStream.RECORD));
        // The writer is the faster, so the way stays full
        for (int i = 0; i < 10; i++) {
          writer.write(unsent);
          writer.flush();
        }
        reader.read(received);
        reader.flush();
      }
      assertEquals(unsent.flip(), received.flip());
    }
  }
}
