package dev.garrison.cluster.listen;

import com.google.common.base.Ascii;
import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.accounts.FrameMeter;
import dev.garrison.cluster.accounts.ServerClock;
import dev.garrison.cluster.tls.KeyUpdateHandler;
import dev.garrison.cluster.wire.GrpcLog;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLSession;

/**
 * The threads and limits of one listening socket. Closed after the server that was built with it.
 * Any thread.
 *
 * <p>A connection is a stranger's until its handshake shows whose it is. A member's connections are
 * charged to its {@link Account}. Each has one call at a time, and closes soon after that ends.
 */
public final class Listener implements AutoCloseable {
  /** How long a connection may take for its handshake, and then for its first call. */
  public static final Duration SILENCE = Duration.ofSeconds(10);

  /** Connections that strangers may have, beside two for each expected member. */
  public static final int STRANGERS = 1024;

  private static final int HANDSHAKES_AT_ONCE = 64;
  private static final int GATE_MILLIS = 50;
  private static final int CHECK_MILLIS = 500;
  private static final int PING_SECONDS = 10;
  private static final int LEAST_PING_SECONDS = 5;
  private static final int HEADERS = 8192;
  private static final int END_SECONDS = 10;

  /** Who dials. The name is that of the threads. */
  private enum Kind {
    SITES,
    PEERS,
    CLIENTS
  }

  private final Kind kind;
  private final Duration silence;
  private final Function<SSLSession, Optional<Account>> accounts;
  private final OpenConnections open;

  /** A cluster's clients have one identity, and are not charged. */
  private final Account client = new Account(() -> "the client");

  private final EventLoopGroup boss;
  private final EventLoopGroup loops;

  private Listener(
      Kind kind,
      int members,
      int strangers,
      Duration silence,
      Function<SSLSession, Optional<Account>> accounts) {
    GrpcLog.quieten();
    this.kind = kind;
    this.silence = silence;
    this.accounts = accounts;
    // All members may enrol and join at once
    this.open = new OpenConnections(strangers + 2 * members, HANDSHAKES_AT_ONCE + 2 * members);
    this.boss = threads("accept", 1);
    // Netty's default of two for each core would only evict each other's buffers from the caches
    this.loops = threads("io", Math.max(2, Runtime.getRuntime().availableProcessors()));
    every(GATE_MILLIS, open::beginHandshakes);
    every(CHECK_MILLIS, open::check);
  }

  /**
   * Creates the listener of a federation's server.
   *
   * @param accounts finds the member that has made a handshake; empty for a stranger
   * @param clock stands still while the listener's threads are behind
   */
  public static Listener forSites(
      int seats, Function<SSLSession, Optional<Account>> accounts, ServerClock clock) {
    Listener listener = new Listener(Kind.SITES, seats, STRANGERS, SILENCE, accounts);
    listener.loops.forEach(clock::watch);
    return listener;
  }

  /** Creates the listener of a peer. In plain text, {@link #assign} names the neighbours. */
  public static Listener forPeers(
      int neighbours, Function<SSLSession, Optional<Account>> accounts) {
    return new Listener(Kind.PEERS, neighbours, STRANGERS, SILENCE, accounts);
  }

  /** Creates a listener that trusts whoever completes a handshake, or calls in plain text. */
  public static Listener forClients(int strangers, Duration silence) {
    return new Listener(Kind.CLIENTS, 0, strangers, silence, _ -> Optional.empty());
  }

  /** Counts the connection of a call as a member's, unless its handshake has named one. */
  public void assign(ServerCall<?, ?> call, Account account) {
    caller(call).ifPresent(caller -> open.assign(caller, account));
  }

  /** Records the address of a call that has proved its member's identity without a certificate. */
  public void vouch(ServerCall<?, ?> call, Account member) {
    caller(call).ifPresent(caller -> open.vouch(caller, member));
  }

  private Optional<Caller> caller(ServerCall<?, ?> call) {
    return open.find(
        call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
        call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR));
  }

  /**
   * Prepares a server that closes connections above the limits, and those that are slow in the
   * handshake, have no call for a while or no longer answer. A connection with an open call is
   * never idle.
   *
   * @param tls empty for plain text
   */
  public NettyServerBuilder at(InetSocketAddress address, Optional<SslContext> tls) {
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(address)
            .bossEventLoopGroup(boss)
            .workerEventLoopGroup(loops)
            .channelFactory(() ->
                new LimitedServerChannel((channel, from) -> admit(channel, from, tls.isPresent())))
            .intercept(new Calls())
            .maxInboundMetadataSize(HEADERS)
            .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(PING_SECONDS, TimeUnit.SECONDS)
            .permitKeepAliveTime(LEAST_PING_SECONDS, TimeUnit.SECONDS);
    tls.ifPresent(builder::sslContext);
    if (kind == Kind.CLIENTS) {
      // No Caller watches a connection once it is trusted
      builder.maxConnectionIdle(silence.toMillis(), TimeUnit.MILLISECONDS);
    }
    return builder;
  }

  private void admit(Channel channel, InetSocketAddress from, boolean encrypted) {
    Caller caller = new Caller(channel, from, silence);
    open.add(caller);
    channel.config().setRecvByteBufAllocator(LargeFrames.reads());
    channel
        .pipeline()
        .addFirst(
            kind == Kind.SITES
                ? new UploadPings(() -> caller.isInCall() && caller.account().isPresent())
                : new FastLink(),
            new KeyUpdateHandler());
    if (encrypted) {
      channel
          .pipeline()
          .addFirst(
              new HandshakeGate(caller, open, session -> secured(caller, session)),
              new FrameMeter(true, caller::charge));
    }
  }

  private void secured(Caller caller, SSLSession session) {
    caller.secured();
    if (kind == Kind.CLIENTS) {
      trust(caller);
    }
    accounts.apply(session).ifPresent(account -> open.assign(caller, account));
  }

  private void trust(Caller caller) {
    open.vouch(caller, client);
    open.trust(caller);
  }

  private final class Calls implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> handler) {
      Optional<Caller> found = caller(call);
      if (kind == Kind.CLIENTS) {
        found.ifPresent(Listener.this::trust);
        return handler.startCall(call, headers);
      }
      Optional<String> refusal =
          found.isEmpty() ? Optional.of("the connection has closed") : found.get().beginCall();
      if (refusal.isPresent()) {
        call.close(Status.UNAVAILABLE.withDescription(refusal.get()), new Metadata());
        return new ServerCall.Listener<>() {};
      }
      Caller caller = found.get();
      if (kind == Kind.SITES && caller.account().isPresent()) {
        caller.allowLargeFrames();
      }
      return new OneCall<>(call, caller).start(handler, headers);
    }
  }

  @Override
  public void close() {
    boss.shutdownGracefully(0, END_SECONDS, TimeUnit.SECONDS);
    loops.shutdownGracefully(0, END_SECONDS, TimeUnit.SECONDS);
  }

  /** Runs in the thread that accepts, so it sees no connection that lacks its event loop. */
  private void every(int millis, Runnable work) {
    var unused = boss.scheduleWithFixedDelay(work, millis, millis, TimeUnit.MILLISECONDS);
  }

  private EventLoopGroup threads(String job, int count) {
    // Netty recycles its objects only on its own kind of thread
    String name = Ascii.toLowerCase(kind.name()) + "-" + job;
    return new MultiThreadIoEventLoopGroup(
        count, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
  }
}
