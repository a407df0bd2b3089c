package dev.garrison.cluster.listen;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;
import java.util.List;

/** A listening socket that closes connections above the limits, before it reads a byte of TLS. */
final class LimitedServerChannel extends NioServerSocketChannel {
  private final OpenConnections open;

  LimitedServerChannel(OpenConnections open) {
    this.open = open;
  }

  @Override
  protected int doReadMessages(List<Object> accepted) throws Exception {
    int count = super.doReadMessages(accepted);
    if (count < 1) {
      return count;
    }
    Channel channel = (Channel) accepted.get(accepted.size() - 1);
    if (!(channel.remoteAddress() instanceof InetSocketAddress from && open.admit(channel, from))) {
      accepted.remove(accepted.size() - 1);
      channel.unsafe().closeForcibly();
    }
    // Ends the batch, so that a connection has its event loop before the next one can evict it
    return 0;
  }
}
