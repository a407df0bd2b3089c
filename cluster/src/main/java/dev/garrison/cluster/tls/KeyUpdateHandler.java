package dev.garrison.cluster.tls;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import javax.net.ssl.SSLException;

/**
 * Applies {@link KeyUpdates} to one connection of gRPC. It stands before the pipeline's TLS, and is
 * used only by its event loop.
 */
public final class KeyUpdateHandler extends ChannelInboundHandlerAdapter {
  /** Null until a handshake has succeeded. */
  private KeyUpdates updates;

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) throws SSLException {
    int count = ((ByteBuf) bytes).readableBytes();
    context.fireChannelRead(bytes);
    if (updates == null) {
      SslHandler tls = context.pipeline().get(SslHandler.class);
      if (tls != null && tls.handshakeFuture().isSuccess()) {
        updates = new KeyUpdates(tls.engine());
      }
    } else if (context.channel().isActive() && updates.requestAfter(count)) {
      context.channel().flush();
    }
  }
}
