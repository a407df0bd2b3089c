package dev.garrison.cluster.listen;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListener;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;

/**
 * Copies small HTTP/2 frames out of the buffer in which they arrived. gRPC keeps the frames of an
 * unfinished message, so a hostile sender could otherwise pin a large buffer with every byte.
 */
final class SmallFrameCopier extends Http2FrameListenerDecorator {
  private static final int SMALL_BYTES = 1 << 14;

  SmallFrameCopier(Http2FrameListener listener) {
    super(listener);
  }

  @Override
  public int onDataRead(
      ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean last)
      throws Http2Exception {
    ByteBuf passed = data.readableBytes() < SMALL_BYTES ? data.copy() : data.retain();
    try {
      return super.onDataRead(context, stream, passed, padding, last);
    } finally {
      passed.release();
    }
  }
}
