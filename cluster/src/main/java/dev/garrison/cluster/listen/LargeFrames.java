package dev.garrison.cluster.listen;

import io.grpc.netty.shaded.io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.WriteBufferWaterMark;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;

/**
 * Lets a connection move its bytes in large pieces. In Netty's default ones, the bookkeeping for a
 * model costs more than its encryption.
 */
final class LargeFrames {
  private static final int BYTES = 1 << 18;

  private LargeFrames() {}

  /** Changes a connection that speaks HTTP/2 by now. Its event loop only. */
  static void allow(Channel channel) {
    allowOutgoing(channel);
    allowIncoming(channel);
  }

  /** Whether the other end has announced that it accepts large frames. */
  static boolean areAccepted(Channel channel) {
    Http2ConnectionHandler http = channel.pipeline().get(Http2ConnectionHandler.class);
    return http != null && http.encoder().configuration().frameSizePolicy().maxFrameSize() >= BYTES;
  }

  /** Writes in large pieces, behind which a ping may have to wait. */
  static void allowOutgoing(Channel channel) {
    // Above what gRPC queues, so that no frame is cut to fit
    channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(2 * BYTES, 4 * BYTES));
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls != null) {
      // Encrypts each buffer whole, instead of cutting and joining them into single records first
      tls.setWrapDataSize(0);
    }
  }

  /** Tells the other end that it may send large frames. */
  static void allowIncoming(Channel channel) {
    ChannelHandlerContext http = channel.pipeline().context(Http2ConnectionHandler.class);
    if (http != null) {
      Http2ConnectionHandler handler = (Http2ConnectionHandler) http.handler();
      handler.decoder().frameListener(new SmallFrameCopier(handler.decoder().frameListener()));
      var unused =
          handler
              .encoder()
              .writeSettings(http, new Http2Settings().maxFrameSize(BYTES), http.newPromise());
      http.flush();
    }
  }

  /** Sizes the reads from a socket. They grow only while the socket fills them. */
  static AdaptiveRecvByteBufAllocator reads() {
    return new AdaptiveRecvByteBufAllocator(64, 2048, BYTES);
  }
}
