package dev.garrison.sites.member;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.Waiting;
import dev.garrison.cluster.dial.Backoff;
import dev.garrison.cluster.dial.Destination;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.Reasons;
import dev.garrison.cluster.dial.Sockets;
import dev.garrison.cluster.sites.proto.EnrolReply;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.cluster.wire.GrpcLog;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.UserException;
import dev.garrison.core.net.HttpProxy;
import dev.garrison.sites.federation.Invitation;
import dev.garrison.sites.federation.SiteMethods;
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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.logging.log4j.Level;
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
  private final Deque<Optional<HttpProxy>> routes = new ArrayDeque<>();
  private final Consumer<String> notices;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile Optional<ManagedChannel> current = Optional.empty();
  private Optional<Runnable> personalizing = Optional.empty();
  private Optional<SiteMetrics> metrics = Optional.empty();
  private boolean everServed;
  private boolean served;
  private boolean hasResult;
  private boolean spent;
  private String said = "";

  /**
   * Opens the site's home.
   *
   * @param notices gets the description of each new task before anything is computed, and the
   *     site's own scores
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
    routes.add(proxy);
    this.notices = notices;
  }

  /** Adds a proxy to try whenever the usual way to the server fails. Call it before a run. */
  public void alsoThrough(HttpProxy proxy) {
    routes.add(Optional.of(proxy));
  }

  /**
   * Sets local work for each final model, which runs when the connection is closed. Call it before
   * a run.
   */
  public void personalizeBy(Runnable work) {
    personalizing = Optional.of(work);
  }

  /** Lets the site report further scores if a task asks for them. Call it before a run. */
  public void measureBy(SiteMetrics scorer) {
    metrics = Optional.of(scorer);
  }

  /**
   * Takes part in a run.
   *
   * @param longestWait without a seat; empty for no limit
   * @return true when the run is complete, false after {@link #stop}
   * @throws UserException if either end refuses the other
   */
  public boolean run(Optional<Duration> longestWait) throws IOException, InterruptedException {
    return run(longestWait, MemberOptions.DEFAULTS);
  }

  /** The same with a member's options. A site that stays returns only after {@link #stop}. */
  public boolean run(Optional<Duration> longestWait, MemberOptions options)
      throws IOException, InterruptedException {
    if (personalizing.isPresent()
        && options.stays()
        && (options.budget().isPresent() || home.hasBudget())) {
      throw UserException.option(
          "personal",
          "with --stay, the server could time it, which the privacy budget does not cover; leave it out, and run garrison site report --personal after each run");
    }
    try (Closer closer = Closer.create()) {
      SiteLog log = closer.register(new SiteLog(home.folder()));
      Consent consent = Consent.open(home, policy, options, log, closer);
      notices.accept(consent.describe());
      consent.caveat().ifPresent(LOG::info);
      try {
        boolean complete =
            redial(
                new Membership(home, policy, consent, log, notices, metrics),
                new Waiting(longestWait),
                options.stays());
        if (!complete) {
          log.event(SiteLog.Event.LEFT, "the site was stopped");
        }
        return complete;
      } catch (Departure e) {
        log.event(served ? SiteLog.Event.LEFT : SiteLog.Event.REFUSED, e.getMessage());
        throw new UserException(e.getMessage(), e);
      } catch (UserException e) {
        log.event(SiteLog.Event.LEFT, e.getMessage());
        throw e;
      }
    }
  }

  private boolean redial(Membership member, Waiting waiting, boolean stay)
      throws IOException, InterruptedException {
    Backoff backoff = new Backoff(new SplittableRandom());
    Admission admission = new Admission(member, waiting);
    do {
      long start = System.nanoTime();
      try {
        Status status = attemptEachRoute(member, admission);
        if (status.getCode() == Status.Code.UNAUTHENTICATED && home.credentials().isPresent()) {
          // The server's list may come from a backup that is older than this site's enrolment
          status = attempt(member, admission, Optional.empty());
        }
        if (hasResult && !FINAL.contains(status.getCode()) && !status.isOk()) {
          // Only the server's last word was lost, and it will not answer again
          status = Status.OK;
        }
        if (status.isOk()) {
          admission.forget();
          boolean received = hasResult;
          if (served || !stay) {
            complete(member, status, stay && !spent);
          }
          if (received) {
            hasResult = false;
            personalizing.ifPresent(Runnable::run);
          }
          if (!stay) {
            return true;
          } else if (spent) {
            throw member
                .consent()
                .budget()
                .orElseThrow()
                .spent("the run is complete, and the site waits for no other");
          }
        } else if (stopped.getCount() == 0) {
          return false;
        } else {
          sayIfNew(reason(status, stay));
        }
      } catch (Departure e) {
        if (e.kind() == Departure.Kind.RETURNING) {
          member.log().event(SiteLog.Event.LEFT, e.getMessage());
        } else if (!stay || e.kind() != Departure.Kind.TASK) {
          throw e;
        } else if (sayIfNew(e.getMessage())) {
          member.log().event(SiteLog.Event.REFUSED, e.getMessage());
        }
      }
      if (served) {
        backoff.lasted(Duration.ofNanos(System.nanoTime() - start));
        waiting.beginAgain();
      }
      waiting.look(() -> "waiting for " + server() + ": " + said);
    } while (!stopped.await(backoff.next().toMillis(), TimeUnit.MILLISECONDS));
    return false;
  }

  private boolean sayIfNew(String reason) {
    boolean news = served || !reason.equals(said);
    if (news) {
      boolean isNormal = Reasons.isAbsence(reason) || reason.equals("the task has changed");
      LOG.log(isNormal ? Level.INFO : Level.WARN, "{}: {}; dialling again", server(), reason);
    }
    said = reason;
    return news;
  }

  private void complete(Membership member, Status status, boolean stay) {
    if (status.getDescription() != null) {
      LOG.warn("{}: {}", server(), PeerText.clean(status.getDescription()));
    }
    if (!hasResult) {
      LOG.error(
          "this site has no final model of the run, so any model in its home is older; {}",
          ModelOrigin.REMEDY);
    }
    said = "the run is complete";
    member
        .log()
        .event(SiteLog.Event.COMPLETE, hasResult ? said : said + ", without its final model");
    hasResult = false;
    member.consent().budget().map(BudgetGuard::describe).ifPresent(notices);
    if (stay) {
      notices.accept("the run is complete; staying for the next one\n");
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
        + routes.element().map(some -> ", through the proxy " + some).orElse("");
  }

  /** Why a call ended; throws if dialling again would not help. */
  private String reason(Status status, boolean stay) {
    boolean onlyThisRun = status.getCode() == Status.Code.FAILED_PRECONDITION;
    if (FINAL.contains(status.getCode()) && !(stay && onlyThisRun)) {
      throw new UserException(server() + " refuses: " + Reasons.of(status));
    }
    boolean wrong =
        status.getCause() != null
            && Throwables.getCausalChain(status.getCause()).stream()
                .anyMatch(cause ->
                    cause instanceof CertificateException
                        || cause instanceof NotSslRecordException);
    String stranger =
        "it has no valid certificate of the invitation's federation, so nothing was sent";
    // During a run, a stranger in the network's path must not make the site give up
    if (wrong && !everServed) {
      throw new UserException(
          "%s is the wrong server: %s; check the invitation, its address and this machine's clock"
              .formatted(server(), stranger));
    }
    return wrong ? stranger : Reasons.of(status);
  }

  /**
   * A route that reaches the server moves to the front. Otherwise the first one's failure counts.
   */
  private Status attemptEachRoute(Membership member, Admission admission)
      throws IOException, InterruptedException {
    List<Status> failures = new ArrayList<>();
    while (failures.size() < routes.size()) {
      Status status = attempt(member, admission, home.credentials());
      if (served || status.isOk() || FINAL.contains(status.getCode())) {
        return status;
      }
      failures.add(status);
      routes.add(routes.remove());
    }
    return failures.get(0);
  }

  private Status attempt(Membership member, Admission admission, Optional<Credentials> stored)
      throws IOException, InterruptedException {
    served = false;
    try {
      ManagedChannel channel = dial(Optional.of(stored.isPresent() ? stored.get() : enrol()));
      ServerConnection connection = new ServerConnection(channel, member);
      try (connection) {
        return connection.run(admission);
      } finally {
        channel.shutdownNow();
        served = connection.hasAccepted();
        everServed |= served;
        spent = served ? connection.isSpent() : spent;
        hasResult = served ? connection.hasResult() : hasResult;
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

  private ManagedChannel dial(Optional<Credentials> own) throws IOException {
    SslContext tls =
        TlsContexts.trusting(
            TlsContexts.certificate(invitation.authority()), own, invitation.address().getHost());
    HostAndPort address = invitation.address();
    NettyChannelBuilder builder =
        routes
            .element()
            .map(some ->
                NettyChannelBuilder.forAddress(address.getHost(), address.getPort())
                    .proxyDetector(target -> through(some, target))
                    .overrideAuthority(TlsContexts.HOST_NAME)
                    .sslContext(tls))
            .orElseGet(() -> new Destination(address, tls).channel());
    ManagedChannel channel = Dialler.forFrames(Sockets.withKeyUpdates(builder));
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
