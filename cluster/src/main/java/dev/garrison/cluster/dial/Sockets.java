package dev.garrison.cluster.dial;

import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.accounts.FrameMeter;
import dev.garrison.cluster.listen.FastLink;
import dev.garrison.cluster.tls.KeyUpdateHandler;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;

/**
 * Opens the sockets of gRPC's clients, since gRPC lets nobody add a handler to its own.
 * Thread-safe.
 */
public final class Sockets {
  /** Shared by all connections of the process. A thread starts with its first connection. */
  private static final EventLoopGroup LOOPS =
      new MultiThreadIoEventLoopGroup(
          Math.max(2, Runtime.getRuntime().availableProcessors()),
          new DefaultThreadFactory("dial-io", true),
          Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());

  private Sockets() {}

  /** Gives each of a channel's connections a {@link KeyUpdateHandler}. */
  public static NettyChannelBuilder withKeyUpdates(NettyChannelBuilder builder) {
    return builder
        .eventLoopGroup(LOOPS)
        .channelFactory(() -> open(new KeyUpdateHandler()), InetSocketAddress.class);
  }

  /**
   * The same with a {@link FastLink} too, and at the cost of a neighbour's account.
   *
   * @param callEnded closes the connection soon, whatever the neighbour reads
   */
  static NettyChannelBuilder toPeer(
      NettyChannelBuilder builder, Account account, CompletableFuture<Void> callEnded) {
    return builder
        .eventLoopGroup(LOOPS)
        .channelFactory(
            () -> {
              Channel socket =
                  open(
                      new FrameMeter(false, account::charge),
                      new FastLink(),
                      new KeyUpdateHandler());
              var unused = callEnded.thenRun(() -> closeAfterGrace(socket));
              return socket;
            },
            InetSocketAddress.class);
  }

  private static void closeAfterGrace(Channel socket) {
    if (socket.isRegistered()) {
      FrameMeter.closeAfterGrace(socket);
    }
  }

  private static Channel open(ChannelHandler... first) {
    Channel socket = Epoll.isAvailable() ? new EpollSocketChannel() : new NioSocketChannel();
    socket.pipeline().addFirst(first);
    return socket;
  }
}
