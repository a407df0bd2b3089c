package dev.garrison.cluster.listen;

import com.google.common.base.Ticker;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;

/**
 * Switches each direction of a connection to {@link LargeFrames} once it has carried a mebibyte
 * within a second. gRPC takes only whole frames as signs of life, so large ones would make a slow
 * link look dead. The first handler of a pipeline; its event loop only.
 */
public final class FastLink extends ChannelInboundHandlerAdapter {
  private static final int MIN_BYTES_PER_SECOND = 1 << 20;

  private final Ticker clock;
  private long secondStart;
  private long received;
  private boolean largeIncoming;
  private boolean largeOutgoing;

  /** Creates the handler of one connection. */
  public FastLink() {
    this(Ticker.systemTicker());
  }

  FastLink(Ticker clock) {
    this.clock = clock;
    this.secondStart = clock.read();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    context.channel().config().setRecvByteBufAllocator(LargeFrames.reads());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    long now = clock.read();
    if (now - secondStart > TimeUnit.SECONDS.toNanos(1)) {
      secondStart = now;
      received = 0;
    }
    received += ((ByteBuf) bytes).readableBytes();
    context.fireChannelRead(bytes);
    if (!largeIncoming && received >= MIN_BYTES_PER_SECOND) {
      largeIncoming = true;
      LargeFrames.allowIncoming(context.channel());
    }
    if (!largeOutgoing && LargeFrames.areAccepted(context.channel())) {
      largeOutgoing = true;
      LargeFrames.allowOutgoing(context.channel());
    }
  }
}
