package dev.garrison.cluster.listen;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.util.concurrent.RateLimiter;
import dev.garrison.cluster.tls.KeyUpdateHandler;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The connections of one listening socket, held to its limits. Any thread. */
final class OpenConnections {
  private static final Logger LOG = LogManager.getLogger();

  /** A connection, and the first handler of its pipeline. */
  private static final class Caller extends ChannelInboundHandlerAdapter {
    final Channel channel;
    final InetSocketAddress from;
    volatile boolean spoke;
    boolean largeFrames;
    final AtomicInteger holds = new AtomicInteger();

    Caller(Channel channel, InetSocketAddress from) {
      this.channel = channel;
      this.from = from;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      spoke = true;
      context.fireChannelRead(bytes);
    }
  }

  private final ConnectionLimits limits;
  private final boolean evicts;
  private final Set<Caller> byAge = new LinkedHashSet<>();
  private final Multiset<InetAddress> addresses = HashMultiset.create();
  private final RateLimiter warnings = RateLimiter.create(0.1);
  private long dropped;

  /** If it {@code evicts}, a connection above a limit replaces one that nobody holds. */
  OpenConnections(ConnectionLimits limits, boolean evicts) {
    this.limits = limits;
    this.evicts = evicts;
  }

  /** Counts a new connection until it closes; returns false if there is no room for it. */
  synchronized boolean admit(Channel channel, InetSocketAddress from) {
    boolean crowded = addresses.count(from.getAddress()) >= limits.perAddress();
    if (crowded || byAge.size() >= limits.connections()) {
      Optional<Caller> stranger =
          evicts
              ? stranger(crowded ? Optional.of(from.getAddress()) : Optional.empty())
              : Optional.empty();
      dropped++;
      if (warnings.tryAcquire()) {
        LOG.warn(
            "a connection from {} is {}: {} are open{} ({} dropped so far)",
            stranger.map(one -> one.from).orElse(from).getAddress().getHostAddress(),
            stranger.isPresent() ? "closed, since it has not authenticated" : "refused",
            crowded ? limits.perAddress() : limits.connections(),
            crowded ? " from that address" : "",
            dropped);
      }
      if (stranger.isEmpty()) {
        return false;
      }
      release(stranger.get());
      // Past gRPC's handlers, which would wait for the stranger to finish its call
      Channel old = stranger.get().channel;
      old.eventLoop().execute(() -> old.unsafe().close(old.voidPromise()));
    }
    Caller caller = new Caller(channel, from);
    byAge.add(caller);
    addresses.add(from.getAddress());
    channel.pipeline().addFirst(new KeyUpdateHandler());
    if (evicts) {
      channel.config().setRecvByteBufAllocator(LargeFrames.reads());
      channel.pipeline().addFirst(caller, new UploadPings(() -> caller.holds.get() > 0));
    } else {
      channel.pipeline().addFirst(new FastLink());
    }
    var unused = channel.closeFuture().addListener(closed -> release(caller));
    return true;
  }

  /** Prefers the busiest address, there those that have sent nothing, and of these the oldest. */
  private Optional<Caller> stranger(Optional<InetAddress> at) {
    return byAge.stream()
        .filter(one -> one.holds.get() == 0 && at.map(one.from.getAddress()::equals).orElse(true))
        .min(
            Comparator.<Caller>comparingInt(one -> -addresses.count(one.from.getAddress()))
                .thenComparing(one -> one.spoke));
  }

  /** As {@link Listener#hold}. */
  synchronized Runnable hold(SocketAddress from) {
    Optional<Caller> caller = byAge.stream().filter(one -> one.from.equals(from)).findAny();
    caller
        .filter(one -> !one.largeFrames)
        .ifPresent(one -> {
          one.largeFrames = true;
          one.channel.eventLoop().execute(() -> LargeFrames.allow(one.channel));
        });
    Optional<AtomicInteger> holds = caller.map(one -> one.holds);
    holds.ifPresent(AtomicInteger::incrementAndGet);
    return () -> holds.ifPresent(AtomicInteger::decrementAndGet);
  }

  private synchronized void release(Caller caller) {
    if (byAge.remove(caller)) {
      addresses.remove(caller.from.getAddress());
    }
  }
}
