package dev.garrison.cluster.listen;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.BiConsumer;

/** A listening socket that reports each connection, before it reads a byte of TLS. */
final class LimitedServerChannel extends NioServerSocketChannel {
  private final BiConsumer<Channel, InetSocketAddress> admit;

  LimitedServerChannel(BiConsumer<Channel, InetSocketAddress> admit) {
    this.admit = admit;
  }

  @Override
  protected int doReadMessages(List<Object> accepted) throws Exception {
    int count = super.doReadMessages(accepted);
    if (count < 1) {
      return count;
    }
    Channel channel = (Channel) accepted.get(accepted.size() - 1);
    if (channel.remoteAddress() instanceof InetSocketAddress from) {
      admit.accept(channel, from);
    } else {
      accepted.remove(accepted.size() - 1);
      channel.unsafe().closeForcibly();
    }
    // Ends the batch, so that a connection has its event loop before the next one can evict it
    return 0;
  }
}
