package dev.garrison.cluster.listen;

import com.google.common.util.concurrent.RateLimiter;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.util.function.BooleanSupplier;

/**
 * Pings a client while its bytes arrive. On a slow link its own ping queues behind its upload, so
 * it would take a silent server for a dead one. The connection's event loop only.
 */
final class UploadPings extends ChannelInboundHandlerAdapter {
  /** The payload of gRPC's own keep-alive pings; it warns of an answer to any other. */
  private static final long PAYLOAD = 0xDEAD;

  /** A client sends a ping after 10 s without a frame. */
  private final RateLimiter pings = RateLimiter.create(1.0 / 3);

  private final BooleanSupplier wanted;

  UploadPings(BooleanSupplier wanted) {
    this.wanted = wanted;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    context.fireChannelRead(bytes);
    if (wanted.getAsBoolean() && pings.tryAcquire()) {
      ChannelHandlerContext http = context.pipeline().context(Http2ConnectionHandler.class);
      if (http != null) {
        var unused =
            ((Http2ConnectionHandler) http.handler())
                .encoder()
                .writePing(http, false, PAYLOAD, http.newPromise());
        http.flush();
      }
    }
  }
}
