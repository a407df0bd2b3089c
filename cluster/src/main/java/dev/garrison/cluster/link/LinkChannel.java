package dev.garrison.cluster.link;

import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.tls.TlsContexts;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** Dials one node, with a connection of its own for each call. Thread-safe. */
public final class LinkChannel extends ManagedChannel {
  /** The account that pays for what the node sends below the level of a call's frames. */
  public static final CallOptions.Key<Account> ACCOUNT = CallOptions.Key.create("account");

  private static final Status SHUT_DOWN =
      Status.UNAVAILABLE.withDescription("the channel was shut down");

  /** Finds a node's addresses, and may wait for name servers. */
  public interface Lookup {
    /** Returns the addresses in the order in which they are tried. */
    List<InetSocketAddress> addresses() throws UnknownHostException;
  }

  private final Lookup lookup;
  private final Optional<SslContext> tls;
  private final Timing timing;
  private final List<Link> links = new CopyOnWriteArrayList<>();
  private volatile boolean shutDown;

  /**
   * Creates a channel that connects when a call starts.
   *
   * @param tls verifies the node; empty for plain text
   */
  public LinkChannel(Lookup lookup, Optional<SslContext> tls) {
    this(lookup, tls, Timing.DEFAULT);
  }

  LinkChannel(Lookup lookup, Optional<SslContext> tls, Timing timing) {
    this.lookup = lookup;
    this.tls = tls;
    this.timing = timing;
  }

  @Override
  public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
    return new DialledCall<>(this, method, Optional.ofNullable(options.getOption(ACCOUNT)));
  }

  Timing timing() {
    return timing;
  }

  boolean isEncrypted() {
    return tls.isPresent();
  }

  synchronized void start(Link link) {
    if (shutDown) {
      link.end(SHUT_DOWN);
    }
    link.start();
    links.removeIf(Link::isReleased);
    links.add(link);
  }

  /** Connects to the first address that accepts; throws the failure of the last. */
  LinkSocket connect(Poller poller) throws IOException {
    Optional<Supplier<SSLEngine>> engines = tls.map(context -> () -> engine(context));
    IOException failure = new UnknownHostException("it has no address");
    for (InetSocketAddress address : lookup.addresses()) {
      try {
        return LinkSocket.of(connect(address, poller), engines, poller, timing);
      } catch (IOException e) {
        failure = e;
      } catch (UnsupportedAddressTypeException e) {
        failure = new IOException("this machine has no IPv6");
      }
    }
    throw failure;
  }

  private SocketChannel connect(InetSocketAddress address, Poller poller) throws IOException {
    long deadline = System.nanoTime() + timing.greeting().toNanos();
    SocketChannel socket = SocketChannel.open();
    try {
      socket.configureBlocking(false);
      socket.connect(address);
      while (!socket.finishConnect()) {
        poller.awaitOrFail(socket, SelectionKey.OP_CONNECT, deadline);
      }
      return socket;
    } catch (IOException | RuntimeException | Error e) {
      socket.close();
      throw e;
    }
  }

  private static SSLEngine engine(SslContext context) {
    // A node's identity does not depend on its address
    SSLEngine engine =
        context.newEngine(UnpooledByteBufAllocator.DEFAULT, TlsContexts.HOST_NAME, -1);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return engine;
  }

  @Override
  public String authority() {
    return TlsContexts.HOST_NAME;
  }

  @Override
  public synchronized ManagedChannel shutdown() {
    shutDown = true;
    return this;
  }

  @Override
  public ManagedChannel shutdownNow() {
    shutdown();
    links.forEach(link -> link.end(SHUT_DOWN));
    return this;
  }

  @Override
  public boolean isShutdown() {
    return shutDown;
  }

  @Override
  public boolean isTerminated() {
    return shutDown && links.stream().allMatch(Link::isReleased);
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    long deadline = System.nanoTime() + unit.toNanos(timeout);
    links.forEach(link -> link.awaitEnd(deadline));
    return isTerminated();
  }
}
