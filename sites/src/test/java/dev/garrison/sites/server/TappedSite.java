package dev.garrison.sites.server;

import static dev.garrison.sites.server.ScriptedSite.hello;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.dial.Destination;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.TlsContexts;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A site that has greeted, with access to its socket. */
final class TappedSite implements Closeable {
  /** Many times the grace of a connection, for a busy machine. */
  static final int CLOSES_WITHIN_SECONDS = 60;

  /** HTTP/2 ignores frames of an unknown type. */
  static final int IGNORED_TYPE = 99;

  final Channel socket = new NioSocketChannel();
  final CompletableFuture<Long> pinged = new CompletableFuture<>();
  final ScriptedSite call;
  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final ManagedChannel channel;

  /** Dials. Unless the site reads, the server can send it only one byte of its call. */
  TappedSite(TestFederation sites, Credentials own, boolean reads) throws IOException {
    String authority = Files.readString(sites.dir.resolve("fed/authority.pem"));
    channel =
        new Destination(
                sites.address,
                TlsContexts.trusting(TlsContexts.certificate(authority), Optional.of(own), ""))
            .channel()
            .eventLoopGroup(loop)
            .channelFactory(() -> socket, InetSocketAddress.class)
            .flowControlWindow(reads ? 1 << 20 : 1)
            .directExecutor()
            .build();
    call = new ScriptedSite(channel, hello(), reads);
    call.answered.join();
    var _ = socket.eventLoop().submit(this::tapPings).syncUninterruptibly();
  }

  private void tapPings() {
    Http2ConnectionDecoder http = socket.pipeline().get(Http2ConnectionHandler.class).decoder();
    http.frameListener(
        new Http2FrameListenerDecorator(http.frameListener()) {
          @Override
          public void onPingRead(ChannelHandlerContext context, long data) throws Http2Exception {
            pinged.complete(data);
            super.onPingRead(context, data);
          }
        });
  }

  void assertCloses() {
    assertTrue(socket.closeFuture().awaitUninterruptibly(CLOSES_WITHIN_SECONDS, TimeUnit.SECONDS));
  }

  /** Writes below HTTP/2, in records of so many bytes. */
  void write(byte[] bytes, int perRecord) {
    ChannelHandlerContext http = socket.pipeline().context(Http2ConnectionHandler.class);
    for (int from = 0; from < bytes.length; from += perRecord) {
      int length = Math.min(perRecord, bytes.length - from);
      var _ = http.writeAndFlush(Unpooled.wrappedBuffer(bytes, from, length));
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
    var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }
}
