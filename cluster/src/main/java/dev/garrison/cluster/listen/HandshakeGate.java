package dev.garrison.cluster.listen;

import io.grpc.netty.shaded.io.grpc.netty.ProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;

/**
 * Holds a connection's first bytes back until it is its turn for a handshake. It goes on reading,
 * so a connection that closes meanwhile takes no turn. It also holds back the event at which gRPC
 * sets up TLS, whose time limit would otherwise run during the wait. The first handler of a
 * pipeline with TLS; its event loop only.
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
  private Optional<ProtocolNegotiationEvent> start = Optional.empty();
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
    if (event instanceof ProtocolNegotiationEvent negotiation) {
      start = Optional.of(negotiation);
    } else if (event != Signal.OPEN) {
      context.fireUserEventTriggered(event);
    } else if (context.channel().isActive()) {
      open(context);
    }
  }

  private void open(ChannelHandlerContext context) {
    open = true;
    context.fireUserEventTriggered(start.orElseThrow());
    SslHandler tls = context.pipeline().get(SslHandler.class);
    var _ =
        tls.handshakeFuture()
            .addListener(handshake -> {
              if (handshake.isSuccess()) {
                secured.accept(tls.engine().getSession());
              }
            });
    context.fireChannelRead(held).fireChannelReadComplete();
  }
}
