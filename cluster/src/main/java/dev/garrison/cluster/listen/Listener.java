package dev.garrison.cluster.listen;

import dev.garrison.cluster.wire.GrpcLog;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;

/**
 * The threads and limits of one listening socket. Closed after the server that was built with it.
 * Any thread.
 */
public final class Listener implements AutoCloseable {
  private static final int PING_SECONDS = 10;
  private static final int LEAST_PING_SECONDS = 5;
  private static final int HEADERS = 8192;
  private static final int END_SECONDS = 10;

  private final ConnectionLimits limits;
  private final OpenConnections open;
  private final EventLoopGroup boss;
  private final EventLoopGroup loops;

  /**
   * @param name of its threads
   */
  public Listener(String name, ConnectionLimits limits) {
    this(name, limits, false);
  }

  private Listener(String name, ConnectionLimits limits, boolean evicts) {
    this.open = new OpenConnections(limits, evicts);
    GrpcLog.quieten();
    this.limits = limits;
    this.boss = threads(name + "-accept", 1);
    // Netty's default of two for each core would only evict each other's buffers from the caches
    this.loops =
        threads(name + "-io", evicts ? Math.max(2, Runtime.getRuntime().availableProcessors()) : 0);
  }

  /**
   * A listener at which a connection above the limits replaces one that is not {@linkplain #hold
   * held}. Behind a proxy all come from one address, so refusing it would let a stranger keep
   * everybody out.
   */
  public static Listener evicting(String name, ConnectionLimits limits) {
    return new Listener(name, limits, true);
  }

  /** Keeps the connection from an address from being evicted, until the result is run once. */
  public Runnable hold(SocketAddress from) {
    return open.hold(from);
  }

  /**
   * Prepares a server that closes connections above the limits, and those that are slow in the
   * handshake, have no call for a while or no longer answer. A connection with an open call is
   * never idle.
   */
  public NettyServerBuilder at(InetSocketAddress address) {
    long silence = limits.silence().toMillis();
    return NettyServerBuilder.forAddress(address)
        .bossEventLoopGroup(boss)
        .workerEventLoopGroup(loops)
        .channelFactory(() -> new LimitedServerChannel(open))
        .maxInboundMetadataSize(HEADERS)
        .maxConnectionIdle(silence, TimeUnit.MILLISECONDS)
        .handshakeTimeout(silence, TimeUnit.MILLISECONDS)
        .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
        .keepAliveTimeout(PING_SECONDS, TimeUnit.SECONDS)
        .permitKeepAliveTime(LEAST_PING_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    boss.shutdownGracefully(0, END_SECONDS, TimeUnit.SECONDS);
    loops.shutdownGracefully(0, END_SECONDS, TimeUnit.SECONDS);
  }

  private static EventLoopGroup threads(String name, int count) {
    // Netty recycles its objects only on its own kind of thread
    return new MultiThreadIoEventLoopGroup(
        count, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
  }
}
