package dev.garrison.cluster.internal.site;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.net.HostAndPort;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.Waiting;
import dev.garrison.cluster.dial.Backoff;
import dev.garrison.cluster.dial.Destination;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.Reasons;
import dev.garrison.cluster.internal.federation.Invitation;
import dev.garrison.cluster.internal.federation.SiteMethods;
import dev.garrison.cluster.internal.proto.EnrolReply;
import dev.garrison.cluster.internal.proto.Task;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.cluster.wire.GrpcLog;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Escape;
import dev.garrison.core.internal.HttpProxy;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.internal.sites.SiteRecipe;
import io.grpc.CallOptions;
import io.grpc.HttpConnectProxiedSocketAddress;
import io.grpc.ManagedChannel;
import io.grpc.ProxiedSocketAddress;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A site: enrols, joins, and dials again until the run is complete. It never listens. One thread
 * runs it.
 */
public final class SiteClient {
  private static final Logger LOG = LogManager.getLogger();

  private static final ImmutableSet<Status.Code> FINAL =
      Sets.immutableEnumSet(
          Status.Code.UNAUTHENTICATED,
          Status.Code.PERMISSION_DENIED,
          Status.Code.FAILED_PRECONDITION,
          Status.Code.INVALID_ARGUMENT,
          Status.Code.ABORTED);

  private final Invitation invitation;
  private final SiteHome home;
  private final SitePolicy policy;
  private final Optional<HttpProxy> proxy;
  private final Consumer<String> notices;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile Optional<ManagedChannel> current = Optional.empty();
  private Optional<AcceptedTask> accepted = Optional.empty();
  private boolean served;

  /**
   * Opens the site's home.
   *
   * @param notices gets the description of each new task, before anything is computed
   */
  public SiteClient(
      Invitation invitation,
      Path home,
      SitePolicy policy,
      Optional<HttpProxy> proxy,
      Consumer<String> notices)
      throws IOException {
    GrpcLog.quieten();
    this.invitation = invitation;
    this.home = new SiteHome(home, invitation);
    this.policy = policy;
    this.proxy = proxy;
    this.notices = notices;
  }

  /**
   * Takes part in a run.
   *
   * @param longestWait without a seat; empty for no limit
   * @return true when the run is complete, false after {@link #stop}
   * @throws UserException if either end refuses the other
   */
  public boolean run(Optional<Duration> longestWait) throws IOException, InterruptedException {
    Backoff backoff = new Backoff(new SplittableRandom());
    Waiting waiting = new Waiting(longestWait);
    String said = "";
    try {
      do {
        long start = System.nanoTime();
        served = false;
        Status status = attempt();
        if (status.isOk() && status.getDescription() != null) {
          LOG.warn("{}: {}", server(), PeerText.clean(status.getDescription()));
        }
        if (status.isOk() || stopped.getCount() == 0) {
          return status.isOk();
        }
        String reason = reason(status);
        if (served) {
          backoff.lasted(Duration.ofNanos(System.nanoTime() - start));
          waiting.beginAgain();
        }
        if (served || !reason.equals(said)) {
          LOG.warn("{}: {}; dialling again", server(), reason);
        }
        said = reason;
        waiting.look(() -> "waiting for " + server() + ": " + reason);
      } while (!stopped.await(backoff.next().toMillis(), TimeUnit.MILLISECONDS));
      return false;
    } finally {
      accepted.ifPresent(AcceptedTask::close);
    }
  }

  /** Leaves the run. Any thread. */
  public void stop() {
    stopped.countDown();
    current.ifPresent(ManagedChannel::shutdownNow);
  }

  private String server() {
    return "the server at "
        + invitation.address()
        + proxy.map(some -> ", through the proxy " + some).orElse("");
  }

  /** Why a call ended; throws if dialling again would not help. */
  private String reason(Status status) {
    if (FINAL.contains(status.getCode())) {
      throw new UserException(server() + " refuses: " + Reasons.of(status));
    }
    boolean wrong =
        status.getCause() != null
            && Throwables.getCausalChain(status.getCause()).stream()
                .anyMatch(
                    cause ->
                        cause instanceof CertificateException
                            || cause instanceof NotSslRecordException);
    String stranger =
        "it has no valid certificate of the invitation's federation, so nothing was sent";
    // During a run, a stranger in the network's path must not make the site give up
    if (wrong && accepted.isEmpty()) {
      throw new UserException(
          "%s is the wrong server: %s; check the invitation, its address and this machine's clock"
              .formatted(server(), stranger));
    }
    return wrong ? stranger : Reasons.of(status);
  }

  private Status attempt() throws IOException, InterruptedException {
    try {
      Optional<Credentials> stored = home.credentials();
      ManagedChannel channel = dial(Optional.of(stored.isPresent() ? stored.get() : enrol()));
      DialledCall call = new DialledCall(channel);
      try {
        return join(call);
      } finally {
        channel.shutdownNow();
        call.release();
      }
    } catch (StatusRuntimeException e) {
      return e.getStatus();
    }
  }

  private Credentials enrol() throws IOException {
    ManagedChannel channel = dial(Optional.empty());
    try {
      byte[] reply =
          ClientCalls.blockingUnaryCall(
              channel,
              SiteMethods.ENROL,
              CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES),
              home.request().toByteArray());
      return home.accept(EnrolReply.parseFrom(reply).getCertificate());
    } finally {
      channel.shutdownNow();
    }
  }

  private Status join(DialledCall call) throws IOException, InterruptedException {
    boolean readingData = false;
    try {
      ToNode first = call.next();
      if (!first.hasTask()) {
        throw new UserException("it broke the protocol: expected a task");
      }
      Task task = first.getTask();
      policy.check(task);
      ByteString files = files(call, task.getSchemaLength() + task.getGraphLength());
      if (!task.getCertificate().isEmpty()) {
        home.accept(task.getCertificate());
      }
      if (accepted.filter(last -> last.is(task, files)).isEmpty()) {
        accepted.ifPresent(AcceptedTask::close);
        accepted = Optional.empty();
        SiteRecipe recipe = policy.recipe(task, files);
        Model model = policy.model(recipe);
        readingData = true;
        accepted =
            Optional.of(
                new AcceptedTask(
                    task,
                    files,
                    policy,
                    recipe.on(policy.data().read(home.store(recipe.schema(), task)), model)));
        readingData = false;
        notices.accept(accepted.get().notice());
      }
      accepted.get().serve(call, task.getSeat());
      served = true;
      return call.await();
    } catch (UserException e) {
      call.refuse(readingData ? "its data do not fit the schema" : "it does not accept the task");
      throw new UserException(
          readingData
              ? "--data: " + Escape.oneLine(e.getMessage())
              : "the server's task is refused: " + PeerText.clean(e.getMessage()),
          e);
    }
  }

  private static ByteString files(DialledCall call, long length) throws InterruptedException {
    ByteString files = ByteString.EMPTY;
    while (files.size() < length) {
      ByteString part = call.next().getFilePart().getContents();
      if (part.isEmpty() || part.size() > length - files.size()) {
        throw new UserException("it broke the protocol: expected the rest of its files");
      }
      files = files.concat(part);
    }
    return files;
  }

  private ManagedChannel dial(Optional<Credentials> own) throws IOException {
    SslContext tls =
        TlsContexts.trusting(
            TlsContexts.certificate(invitation.authority()), own, invitation.address().getHost());
    HostAndPort address = invitation.address();
    ManagedChannel channel =
        Dialler.forFrames(
            proxy
                .map(
                    some ->
                        NettyChannelBuilder.forAddress(address.getHost(), address.getPort())
                            .proxyDetector(target -> through(some, target))
                            .overrideAuthority(TlsContexts.HOST_NAME)
                            .sslContext(tls))
                .orElseGet(() -> new Destination(address, tls).channel()));
    current = Optional.of(channel);
    return stopped.getCount() == 0 ? channel.shutdownNow() : channel;
  }

  /** The way to a target, whose name the proxy looks up. */
  private static ProxiedSocketAddress through(HttpProxy proxy, SocketAddress target)
      throws IOException {
    return HttpConnectProxiedSocketAddress.newBuilder()
        .setProxyAddress(
            new InetSocketAddress(
                InetAddress.getByName(proxy.address().getHost()), proxy.address().getPort()))
        .setTargetAddress((InetSocketAddress) target)
        .setUsername(proxy.user().orElse(null))
        .setPassword(proxy.password().orElse(null))
        .build();
  }
}
