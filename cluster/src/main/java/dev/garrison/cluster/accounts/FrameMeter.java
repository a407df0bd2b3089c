package dev.garrison.cluster.accounts;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * Charges for the TLS records and HTTP/2 frames of one gRPC connection, which cost time even if no
 * call sees them. Once a charge is refused, nothing more is read, and the connection closes.
 *
 * <p>It stands before the pipeline's TLS, and is used only by its event loop. Plain text is not
 * metered, since it stays on one machine and proves no identity.
 */
public final class FrameMeter extends ChannelInboundHandlerAdapter {
  /** How long a connection that has no further use stays open, so that its status can leave. */
  public static final Duration GRACE = Duration.ofSeconds(3);

  private final boolean fromClient;
  private final LongPredicate charge;
  private final FrameCounter records = FrameCounter.tls();
  private boolean started;
  private boolean encrypted;
  private boolean stopped;

  /**
   * Creates the handler of one connection.
   *
   * @param fromClient whether the other end has dialled
   * @param charge takes a cost in bytes, and returns whether it is paid
   */
  public FrameMeter(boolean fromClient, LongPredicate charge) {
    this.fromClient = fromClient;
    this.charge = charge;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    if (!started) {
      started = true;
      ChannelHandlerContext tls = context.pipeline().context(SslHandler.class);
      encrypted = tls != null;
      if (encrypted) {
        context.pipeline().addAfter(tls.name(), null, new Decrypted());
      }
    }
    if (encrypted) {
      pass(context, (ByteBuf) bytes, records);
    } else {
      context.fireChannelRead(bytes);
    }
  }

  /** Later handlers ask for another read whenever the last one gave them nothing. */
  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    if (!stopped) {
      context.fireChannelReadComplete();
    }
  }

  private void pass(ChannelHandlerContext context, ByteBuf bytes, FrameCounter counter) {
    long cost = 0;
    for (ByteBuffer part : bytes.nioBuffers()) {
      cost += counter.cost(part);
    }
    if (!stopped && !charge.test(cost)) {
      stopped = true;
      context.channel().config().setAutoRead(false);
      closeAfterGrace(context.channel());
    }
    if (stopped) {
      bytes.release();
    } else {
      context.fireChannelRead(bytes);
    }
  }

  /** Closes a connection past gRPC's handlers, which would wait for the other end to read. */
  public static void closeAfterGrace(Channel channel) {
    var _ =
        channel
            .eventLoop()
            .schedule(
                () -> channel.unsafe().close(channel.voidPromise()),
                GRACE.toMillis(),
                TimeUnit.MILLISECONDS);
  }

  private final class Decrypted extends ChannelInboundHandlerAdapter {
    private final FrameCounter frames = FrameCounter.http2(fromClient);

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      pass(context, (ByteBuf) bytes, frames);
    }
  }
}
