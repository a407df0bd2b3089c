package dev.garrison.cluster.internal.hub;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.internal.InboundRoute;
import dev.garrison.cluster.internal.federation.Federation;
import dev.garrison.cluster.internal.federation.Member;
import dev.garrison.cluster.internal.federation.SiteMethods;
import dev.garrison.cluster.internal.federation.Tenure;
import dev.garrison.cluster.internal.proto.Hello;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Parameters;
import io.grpc.Status;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Admits, seats and dismisses sites. Any thread calls it, and its own thread does the work, so a
 * revocation never overlaps a join.
 */
final class Desk {
  private static final Logger LOG = LogManager.getLogger();
  private static final Duration RENEW_WITHIN = Duration.ofDays(180);
  private static final int LINES_PER_MINUTE = 10;
  private static final Status REVOKED =
      Status.PERMISSION_DENIED.withDescription("this site was revoked; ask for a new invitation");
  private static final Status REPLACED =
      Status.ABORTED.withDescription(
          "another process has joined with this site's key; run only one");

  /** Bytes of all sites' frames. */
  record Traffic(LongAdder sent, LongAdder received) {}

  /** A call, and how far it has come. */
  private static final class Visit {
    final Member member;
    final Instant certifiedUntil;
    OptionalInt seat = OptionalInt.empty();
    Future<?> silence;
    boolean joined;

    Visit(Member member, Instant certifiedUntil) {
      this.member = member;
      this.certifiedUntil = certifiedUntil;
    }
  }

  private final Federation federation;
  private final TaskOffer offer;
  private final Seats seats;
  private final Set<String> fallenBack = ConcurrentHashMap.newKeySet();
  private final InboundRoute.Link[] links;
  private final Traffic traffic = new Traffic(new LongAdder(), new LongAdder());
  private final Map<SiteCall, Visit> visits = new HashMap<>();
  private final Multiset<Integer> lines = HashMultiset.create();
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1,
          new ThreadFactoryBuilder().setNameFormat("sites-desk").setDaemon(true).build(),
          new ThreadPoolExecutor.DiscardPolicy());
  private List<Member> members;
  private volatile Object revision = "unread";
  private Optional<Status> farewell = Optional.empty();

  Desk(Federation federation, TaskOffer offer, Seats seats) throws IOException {
    this.federation = federation;
    this.offer = offer;
    this.seats = seats;
    this.members = federation.members();
    this.links = new InboundRoute.Link[offer.task().getSeats()];
    thread.setRemoveOnCancelPolicy(true);
  }

  /** The pool's way to whoever has a seat. */
  Route route(int seat) {
    return new InboundRoute() {
      @Override
      public void bind(InboundRoute.Link link) {
        links[seat] = link;
      }

      @Override
      public boolean needsAverages() {
        return offer.task().getTensorsCount() > 0;
      }

      @Override
      public String toString() {
        return seats.describe(seat);
      }
    };
  }

  Traffic traffic() {
    return traffic;
  }

  /** Follows the federation's folder from now on, also while no step begins. */
  void open() {
    refresh();
    every(Duration.ofMillis(200), this::reload);
    every(Duration.ofMinutes(1), lines::clear);
  }

  void every(Duration period, Runnable work) {
    var unused =
        thread.scheduleWithFixedDelay(
            logged(work), period.toMillis(), period.toMillis(), TimeUnit.MILLISECONDS);
  }

  Future<?> schedule(Duration delay, Runnable work) {
    return thread.schedule(logged(work), delay.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void execute(Runnable work) {
    thread.execute(logged(work));
  }

  /** Does work in the desk's thread, and waits for it; does nothing once the desk is closed. */
  void await(Runnable work) {
    if (!thread.isShutdown()) {
      CompletableFuture.runAsync(work, thread).join();
    }
  }

  private static Runnable logged(Runnable work) {
    return () -> {
      try {
        work.run();
      } catch (RuntimeException | Error e) {
        LOG.error("a site could not be served", e);
      }
    };
  }

  /** Returns once every site that is revoked by now has been cut off. */
  void refresh() {
    if (!federation.revision().equals(revision)) {
      await(this::reload);
    }
  }

  private void reload() {
    Object latest = federation.revision();
    if (!latest.equals(revision)) {
      try {
        members = federation.members();
      } catch (IOException | UserException e) {
        LOG.warn(
            "the list of sites cannot be read, so the last one stays in force: {}", e.getMessage());
      }
      dismiss(visit -> !isMember(visit.member), REVOKED);
    }
    Instant now = federation.now();
    seats.admit(members.stream().filter(member -> member.isActive(now)).toList());
    revision = latest;
  }

  private boolean isMember(Member member) {
    return !member.revoked() && members.contains(member);
  }

  /** A call has come with a certificate of the federation, which names a member's number. */
  void arrived(SiteCall call, int number, X509Certificate certificate, Duration silence) {
    execute(
        () -> {
          reload();
          Optional<String> key =
              Optional.of(
                  Base64.getEncoder().encodeToString(certificate.getPublicKey().getEncoded()));
          Optional<Member> member =
              members.stream()
                  .filter(one -> one.number() == number && one.key().equals(key) && !one.revoked())
                  .findAny();
          if (member.isEmpty() || farewell.isPresent()) {
            if (member.isEmpty() && lines.add(number, 1) < LINES_PER_MINUTE) {
              LOG.warn(
                  "a site is refused: the certificate of member {} is revoked or unknown", number);
            }
            call.close(member.isEmpty() ? REVOKED : farewell.get());
            return;
          }
          dismiss(other -> other.member.number() == number && !other.joined, REPLACED);
          Visit visit = new Visit(member.get(), certificate.getNotAfter().toInstant());
          visits.put(call, visit);
          call.request(1);
          visit.silence =
              schedule(
                  silence,
                  () -> end(call, Status.DEADLINE_EXCEEDED.withDescription("no Hello came")));
        });
  }

  /** A call without a seat has sent a message; an empty one stands for any other frame. */
  void greeted(SiteCall call, ToServer message) {
    execute(
        () -> {
          Visit visit = visits.get(call);
          if (visit == null) {
            return;
          }
          if (message.hasHello() && visit.seat.isEmpty()) {
            hello(call, visit, message.getHello());
          } else if (message.hasJoined() && visit.seat.isPresent() && call.hasTask()) {
            if (message.getJoined().getKernelFallback()
                && fallenBack.add("site " + visit.member.name())) {
              LOG.warn(
                  "site {}: oneDNN failed its check there, so it computes without, which is slower",
                  visit.member.name());
            }
            join(call, visit, message.getJoined().getExamples());
          } else if (message.hasRefused()) {
            end(
                call,
                Status.FAILED_PRECONDITION.withDescription(
                    "it refuses: " + PeerText.clean(message.getRefused().getReason())));
          } else {
            end(
                call,
                Status.INVALID_ARGUMENT.withDescription(
                    "malformed greeting: expected Hello, then Joined or Refused"));
          }
        });
  }

  private void hello(SiteCall call, Visit visit, Hello hello) {
    visit.silence.cancel(false);
    visit.seat = seats.offer(visit.member);
    if (!hello.getProtocolsList().contains(SiteMethods.PROTOCOL)) {
      end(
          call,
          Status.FAILED_PRECONDITION.withDescription(
              "the server speaks protocol %d, and the site does not; upgrade the older one"
                  .formatted(SiteMethods.PROTOCOL)));
    } else if (visit.seat.isEmpty()) {
      end(
          call,
          Status.UNAVAILABLE.withDescription("all %d seats are taken".formatted(links.length)));
    } else {
      boolean due = federation.now().plus(RENEW_WITHIN).isAfter(visit.certifiedUntil);
      call.offer(
          offer.messages(visit.seat.getAsInt(), due ? federation.certify(visit.member) : ""));
    }
  }

  private void join(SiteCall call, Visit visit, long examples) {
    if (!seats.offer(visit.member).equals(visit.seat)) {
      end(call, Status.UNAVAILABLE.withDescription("the seats have changed meanwhile"));
      return;
    }
    dismiss(other -> other.joined && other.member.equals(visit.member), REPLACED);
    int seat = visit.seat.getAsInt();
    visit.joined = true;
    links[seat].attach(
        call, seats.take(seat, visit.member, examples < 0 ? Long.MAX_VALUE : examples));
    say(visit, "joined in seat " + seat);
  }

  /** Ends a call soon. The caller may hold any lock. */
  void ended(SiteCall call, Status status) {
    execute(() -> end(call, status));
  }

  private void dismiss(Predicate<Visit> which, Status status) {
    List.copyOf(Maps.filterValues(visits, which::test).keySet()).forEach(call -> end(call, status));
  }

  private void end(SiteCall call, Status status) {
    Visit visit = visits.remove(call);
    if (visit == null) {
      return;
    }
    visit.silence.cancel(false);
    call.close(status);
    call.release(status);
    if (farewell.isEmpty()) {
      if (visit.joined) {
        seats.left(visit.seat.getAsInt());
      }
      // What follows a semicolon is advice for the site
      say(
          visit,
          (visit.joined ? "disconnected: " : "did not join: ")
              + status.getDescription().replaceFirst(";.*", ""));
    }
  }

  private void say(Visit visit, String event) {
    if (lines.add(visit.member.number(), 1) < LINES_PER_MINUTE) {
      LOG.info("site {}: {}", visit.member.name(), event);
    }
  }

  /** Asks the connected sites for their scores, but none that still owes some. */
  List<CompletableFuture<Optional<Evaluation>>> askScores(long step, Parameters model) {
    List<CompletableFuture<Optional<Evaluation>>> answers = new ArrayList<>();
    await(
        () ->
            Maps.filterValues(visits, visit -> visit.joined)
                .forEach(
                    (call, visit) ->
                        call.expectScores(step)
                            .filter(answer -> links[visit.seat.getAsInt()].askScores(step, model))
                            .ifPresent(
                                answer ->
                                    answers.add(
                                        answer.thenApply(
                                            scores -> {
                                              scores.ifPresent(
                                                  some ->
                                                      seats.scored(
                                                          visit.seat.getAsInt(),
                                                          new Tenure.Scores(step, some)));
                                              return scores;
                                            })))));
    return answers;
  }

  /** The evaluation is over, so scores that are still owed excuse no other delay. */
  void stopAwaitingScores() {
    Arrays.stream(links).forEach(InboundRoute.Link::stopAwaitingScores);
  }

  /** Ends all calls as complete, with the remark that there may be for a seat. */
  void complete(IntFunction<Optional<String>> remarks) {
    await(
        () -> {
          farewell = farewell.or(() -> Optional.of(Status.OK));
          Map.copyOf(visits)
              .forEach(
                  (call, visit) ->
                      end(
                          call,
                          (visit.joined
                                  ? remarks.apply(visit.seat.getAsInt())
                                  : Optional.<String>empty())
                              .map(farewell.get()::augmentDescription)
                              .orElse(farewell.get())));
        });
  }

  /** Ends all calls with a status, also later ones. Only the first status counts. */
  void dismissAll(Status status) {
    await(
        () -> {
          farewell = farewell.or(() -> Optional.of(status));
          dismiss(visit -> true, farewell.get());
        });
  }

  void close() {
    thread.shutdownNow();
  }

  /** The sites that have said that they compute without oneDNN. Any thread. */
  ImmutableSet<String> fallenBack() {
    return ImmutableSet.copyOf(fallenBack);
  }
}
