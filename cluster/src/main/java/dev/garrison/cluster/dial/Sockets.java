package dev.garrison.cluster.dial;

import dev.garrison.cluster.listen.FastLink;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;

/** Opens the sockets to peers, since gRPC lets nobody add a handler to its own. Thread-safe. */
final class Sockets {
  /** Shared by all connections of the process. A thread starts with its first connection. */
  private static final EventLoopGroup LOOPS =
      new MultiThreadIoEventLoopGroup(
          Math.max(2, Runtime.getRuntime().availableProcessors()),
          new DefaultThreadFactory("dial-io", true),
          Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());

  private Sockets() {}

  /** Gives each of a channel's connections a {@link FastLink}. */
  static NettyChannelBuilder withLargeFrames(NettyChannelBuilder builder) {
    return builder.eventLoopGroup(LOOPS).channelFactory(Sockets::open, InetSocketAddress.class);
  }

  private static Channel open() {
    Channel socket = Epoll.isAvailable() ? new EpollSocketChannel() : new NioSocketChannel();
    socket.pipeline().addFirst(new FastLink());
    return socket;
  }
}
