package dev.garrison.sites.server;

import com.google.common.net.HostAndPort;
import dev.garrison.cluster.accounts.ServerClock;
import dev.garrison.cluster.listen.ListenProblem;
import dev.garrison.cluster.listen.Listener;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.SlowLink;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.federation.SiteMethods;
import dev.garrison.sites.server.SiteAccounts.Holder;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;

/** The port that sites dial, and its limits. Anybody may reach it. Any thread. */
final class OpenPort implements AutoCloseable {
  private static final int END_SECONDS = 5;

  private static final Duration PING_WITHIN = Duration.ofSeconds(10);

  private final SiteRegistry registry;
  private final Enrolments enrolments;
  private final Listener listener;
  private final Server server;

  /**
   * Listens.
   *
   * @param download most bytes that are sent to a site before it answers
   */
  OpenPort(
      InetSocketAddress address,
      int seats,
      long download,
      Federation federation,
      SiteRegistry registry,
      ServerClock clock)
      throws IOException {
    this.registry = registry;
    SslContext tls = TlsContexts.enrolling(federation.serverCredentials());
    listener =
        Listener.forSites(seats, session -> Holder.of(session).map(registry.accounts()::of), clock);
    enrolments = new Enrolments(federation, listener, registry.accounts());
    server =
        listener
            .at(address, Optional.of(tls))
            .addService(
                ServerServiceDefinition.builder(SiteMethods.SERVICE)
                    .addMethod(SiteMethods.ENROL, (call, headers) -> enrolments.accept(call))
                    .addMethod(SiteMethods.JOIN, (call, headers) -> join(call))
                    .build())
            // Callbacks only copy values; the registry does the rest
            .directExecutor()
            .decompressorRegistry(NodeMethod.uncompressed())
            .maxInboundMessageSize(FrameMarshaller.LONGEST)
            .addStreamTracerFactory(new OversizeTracer.PerCall())
            // The listener allows one call. A client of gRPC may stall if its ended one counts too
            .maxConcurrentCallsPerConnection(2)
            .flowControlWindow(SiteMethods.WINDOW)
            // A ping queues behind as much of a download as the site's window holds
            .keepAliveTimeout(
                PING_WITHIN.plus(SlowLink.time(Math.min(download, SiteMethods.WINDOW))).toMillis(),
                TimeUnit.MILLISECONDS)
            .build();
    try {
      server.start();
    } catch (IOException e) {
      listener.close();
      enrolments.close();
      throw ListenProblem.explained(
          HostAndPort.fromParts(address.getHostString(), address.getPort()), e);
    }
  }

  int number() {
    return server.getPort();
  }

  private ServerCall.Listener<Frame<ToServer>> join(
      ServerCall<Frame<ToServer>, Frame<ToNode>> call) {
    SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    Optional<Holder> holder = Holder.of(session);
    if (holder.isEmpty()) {
      call.close(
          Status.UNAUTHENTICATED.withDescription("no certificate; enrol first"), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    SiteCall site = new SiteCall(call, registry, registry.accounts().of(holder.get()));
    registry.arrived(site, holder.get(), TlsContexts.certifiedUntil(session));
    return site.listener();
  }

  /** Gives the ended calls a moment to deliver their status. */
  @Override
  public void close() {
    try (listener;
        enrolments) {
      server.shutdown().awaitTermination(END_SECONDS, TimeUnit.SECONDS);
      server.shutdownNow();
    } catch (InterruptedException e) {
      server.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
