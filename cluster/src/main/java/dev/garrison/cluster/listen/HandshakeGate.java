package dev.garrison.cluster.listen;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;

/**
 * Holds a connection's first bytes back until it is its turn for a handshake. It goes on reading,
 * so a connection that closes meanwhile takes no turn. The first handler of a pipeline; its event
 * loop only.
 */
final class HandshakeGate extends ChannelInboundHandlerAdapter {
  /** The event that lets the bytes pass. */
  enum Signal {
    OPEN
  }

  /** More than a client sends before the server has answered. */
  private static final int MAX_HELD = 1 << 15;

  private final Caller caller;
  private final OpenConnections connections;
  private final Consumer<SSLSession> secured;
  private final ByteBuf held = Unpooled.buffer(0);
  private boolean spoke;
  private boolean open;

  /** Creates the handler, which reports the session before any call can begin. */
  HandshakeGate(Caller caller, OpenConnections connections, Consumer<SSLSession> secured) {
    this.caller = caller;
    this.connections = connections;
    this.secured = secured;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    caller.received(bytes.readableBytes());
    if (!spoke) {
      spoke = true;
      SslHandler tls = context.pipeline().get(SslHandler.class);
      open = tls == null;
      if (tls != null) {
        var unused =
            tls.handshakeFuture()
                .addListener(handshake -> {
                  if (handshake.isSuccess()) {
                    secured.accept(tls.engine().getSession());
                  }
                });
      }
      connections.spoke(caller);
    }
    if (open) {
      context.fireChannelRead(bytes);
      return;
    }
    if (held.readableBytes() + bytes.readableBytes() > MAX_HELD) {
      caller.close();
    } else {
      held.writeBytes(bytes);
    }
    bytes.release();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event != Signal.OPEN) {
      context.fireUserEventTriggered(event);
    } else if (!open) {
      open = true;
      context.fireChannelRead(held).fireChannelReadComplete();
    }
  }
}
