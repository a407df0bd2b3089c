package dev.garrison.cluster.listen;

import com.google.common.base.Ticker;
import dev.garrison.core.internal.Internal;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;

/**
 * Switches a connection to {@link LargeFrames} once it has received a mebibyte within a second.
 * gRPC takes only whole frames as signs of life, so large ones would make a slow link look dead.
 * The first handler of a pipeline; its event loop only.
 */
@Internal
public final class FastLink extends ChannelInboundHandlerAdapter {
  private static final int MIN_BYTES_PER_SECOND = 1 << 20;

  private final Ticker clock;
  private long secondStart;
  private long received;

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
    if (received >= MIN_BYTES_PER_SECOND && !context.isRemoved()) {
      context.pipeline().remove(this);
      LargeFrames.allow(context.channel());
    }
  }
}
