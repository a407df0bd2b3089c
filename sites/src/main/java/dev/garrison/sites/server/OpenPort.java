package dev.garrison.sites.server;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.net.HostAndPort;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.garrison.cluster.listen.ConnectionLimits;
import dev.garrison.cluster.listen.ListenProblem;
import dev.garrison.cluster.listen.Listener;
import dev.garrison.cluster.sites.proto.EnrolReply;
import dev.garrison.cluster.sites.proto.EnrolRequest;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.SlowLink;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.UserException;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.federation.SiteMethods;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The port that sites dial, and its limits. Anybody may reach it. Any thread. */
final class OpenPort implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();
  private static final int FAILURES_PER_MINUTE = 20;
  private static final int ENROLMENT_BYTES = 1024;
  private static final int END_SECONDS = 5;

  private static final Duration PING_WITHIN = Duration.ofSeconds(10);

  private final Federation federation;
  private final SiteRegistry registry;
  private final ConnectionLimits limits;
  private final Listener listener;
  private final Server server;

  /** Refused enrolments of this minute; the registry's thread only. */
  private final Multiset<InetAddress> failures = HashMultiset.create();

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
      SiteRegistry registry)
      throws IOException {
    this.federation = federation;
    this.registry = registry;
    limits = ConnectionLimits.DEFAULT.withRoomFor(seats);
    SslContext tls = TlsContexts.enrolling(federation.serverCredentials());
    listener = Listener.evicting("sites", limits);
    server =
        listener
            .at(address)
            .sslContext(tls)
            .addService(
                ServerServiceDefinition.builder(SiteMethods.SERVICE)
                    .addMethod(SiteMethods.ENROL, (call, headers) -> enrolment(call))
                    .addMethod(SiteMethods.JOIN, (call, headers) -> join(call))
                    .build())
            // Callbacks only copy values; the registry does the rest
            .directExecutor()
            .decompressorRegistry(NodeMethod.uncompressed())
            .maxInboundMessageSize(FrameMarshaller.LONGEST)
            .addStreamTracerFactory(new OversizeTracer.PerCall())
            .maxConcurrentCallsPerConnection(1)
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
      throw ListenProblem.explained(
          HostAndPort.fromParts(address.getHostString(), address.getPort()), e);
    }
    registry.thread().every(Duration.ofMinutes(1), failures::clear);
  }

  int number() {
    return server.getPort();
  }

  private ServerCall.Listener<Frame<ToServer>> join(
      ServerCall<Frame<ToServer>, Frame<ToNode>> call) {
    SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    try {
      X509Certificate certificate = (X509Certificate) session.getPeerCertificates()[0];
      Runnable release = listener.hold(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
      Context.current().addListener(ended -> release.run(), Runnable::run);
      SiteCall site = new SiteCall(call, registry);
      registry.arrived(site, TlsContexts.slot(session).index(), certificate, limits.silence());
      return site.listener();
    } catch (SSLPeerUnverifiedException e) {
      call.close(
          Status.UNAUTHENTICATED.withDescription("no certificate; enrol first"), new Metadata());
      return new ServerCall.Listener<>() {};
    }
  }

  private ServerCall.Listener<byte[]> enrolment(ServerCall<byte[], byte[]> call) {
    AtomicBoolean answered = new AtomicBoolean();
    Future<?> deadline =
        registry
            .thread()
            .schedule(
                limits.silence(),
                () -> {
                  if (!answered.getAndSet(true)) {
                    call.close(Status.DEADLINE_EXCEEDED, new Metadata());
                  }
                });
    call.request(1);
    return new ServerCall.Listener<>() {
      private Optional<Future<?>> queued = Optional.empty();

      @Override
      public void onMessage(byte[] request) {
        if (!answered.getAndSet(true)) {
          queued =
              Optional.of(
                  registry
                      .thread()
                      .schedule(
                          Duration.ZERO, () -> call.close(enrol(call, request), new Metadata())));
        }
      }

      /** Strangers' calls leave nothing behind, so the limit on connections bounds the queue. */
      @Override
      public void onCancel() {
        deadline.cancel(false);
        queued.ifPresent(work -> work.cancel(false));
      }

      @Override
      public void onComplete() {
        onCancel();
      }
    };
  }

  private Status enrol(ServerCall<byte[], byte[]> call, byte[] bytes) {
    InetAddress from =
        ((InetSocketAddress) call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))
            .getAddress();
    if (failures.count(from) >= FAILURES_PER_MINUTE) {
      return Status.RESOURCE_EXHAUSTED.withDescription(
          "too many enrolments from this address have failed in this minute");
    }
    Status malformed =
        Status.INVALID_ARGUMENT.withDescription("expected an EnrolRequest of at most 1 KiB");
    if (bytes.length > ENROLMENT_BYTES) {
      return refused(from, malformed);
    }
    try {
      EnrolRequest request = EnrolRequest.parseFrom(bytes);
      String certificate =
          federation.enrol(request.getToken(), request.getPublicKey().toByteArray());
      call.sendHeaders(new Metadata());
      call.sendMessage(EnrolReply.newBuilder().setCertificate(certificate).build().toByteArray());
      return Status.OK;
    } catch (InvalidProtocolBufferException e) {
      return refused(from, malformed);
    } catch (StatusRuntimeException e) {
      return refused(from, e.getStatus());
    } catch (IOException | UserException e) {
      return refused(
          from,
          Status.UNAVAILABLE
              .withDescription("the server cannot use its list of sites")
              .withCause(e));
    }
  }

  private Status refused(InetAddress from, Status status) {
    failures.add(from);
    if (failures.size() <= FAILURES_PER_MINUTE) {
      LOG.warn(
          "an enrolment from {} is refused: {}{}",
          from.getHostAddress(),
          status.getDescription().replaceFirst(";.*", ""),
          status.getCode() == Status.Code.UNAVAILABLE ? ": " + status.getCause().getMessage() : "");
    }
    return status;
  }

  /** Gives the ended calls a moment to deliver their status. */
  @Override
  public void close() {
    try (listener) {
      server.shutdown().awaitTermination(END_SECONDS, TimeUnit.SECONDS);
      server.shutdownNow();
    } catch (InterruptedException e) {
      server.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
