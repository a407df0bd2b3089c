package dev.garrison.sites.server;

import dev.garrison.cluster.TrafficMeter;
import dev.garrison.cluster.listen.Listener;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.UserException;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.federation.Member;
import dev.garrison.sites.server.SiteAccounts.Holder;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Knows the members' calls: it admits them, and ends them. Any thread calls it, and its own thread
 * does the work, so a revocation never overlaps a join.
 */
final class SiteRegistry {
  private static final Logger LOG = LogManager.getLogger();
  private static final Status REVOKED =
      Status.PERMISSION_DENIED.withDescription("this site was revoked; ask for a new invitation");
  private static final Status REPLACED =
      Status.ABORTED.withDescription(
          "another process has joined with this site's key; run only one");
  private static final Status UNKNOWN =
      Status.UNAUTHENTICATED.withDescription(
          "the server does not know the key of this site, perhaps after a restore from a backup; ask for a new invitation");

  private final Federation federation;
  private final Seats seats;
  private final Handshake handshake;
  private final SiteLog log;
  private final RegistryThread thread = new RegistryThread("sites-registry");
  private final SiteAccounts accounts = new SiteAccounts();
  private final TrafficMeter traffic = new TrafficMeter();
  private final Map<SiteCall, SiteSession> sessions = new LinkedHashMap<>();
  private List<Member> members;
  private volatile Object revision = "unread";

  /** What all calls end with, once the run is over. */
  private Optional<Status> closeStatus = Optional.empty();

  SiteRegistry(Federation federation, Seats seats, Handshake handshake, SiteLog log)
      throws IOException {
    this.federation = federation;
    this.seats = seats;
    this.handshake = handshake;
    this.log = log;
    this.members = federation.members();
  }

  RegistryThread thread() {
    return thread;
  }

  SiteAccounts accounts() {
    return accounts;
  }

  /** Counts the bytes of all sites' frames. */
  TrafficMeter traffic() {
    return traffic;
  }

  /** Follows the federation's folder from now on, also while no step begins. */
  void open() {
    refresh();
    thread.every(Duration.ofMillis(200), this::reload);
    thread.every(Duration.ofMinutes(1), log::nextMinute);
  }

  /** Returns once every site that is revoked by now has been cut off. */
  void refresh() {
    if (!federation.revision().equals(revision)) {
      thread.await(this::reload);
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
      accounts.update(members);
      Set<Member> listed = Set.copyOf(members);
      for (SiteSession session : List.copyOf(sessions.values())) {
        if (!listed.contains(session.member)) {
          Holder holder = new Holder(session.member.number(), session.member.key().orElseThrow());
          end(session.call, accounts.member(holder).isPresent() ? REVOKED : UNKNOWN);
        }
      }
    }
    Instant now = federation.now();
    seats.admit(members.stream().filter(member -> member.isActive(now)).toList());
    revision = latest;
  }

  /** A call has come with a certificate of the federation. */
  void arrived(SiteCall call, Holder holder, Instant certifiedUntil) {
    thread.execute(() -> admit(call, holder, certifiedUntil));
  }

  private void admit(SiteCall call, Holder holder, Instant certifiedUntil) {
    reload();
    int number = holder.number();
    Optional<Member> member = accounts.member(holder);
    if (member.isEmpty() || member.get().revoked()) {
      call.account().warn(member.isEmpty() ? "is refused" : "is refused, since it was revoked");
      call.close(member.isEmpty() ? UNKNOWN : REVOKED);
    } else if (closeStatus.isPresent()) {
      call.close(closeStatus.get());
    } else {
      endEach(other -> other.member.number() == number && !other.joined, REPLACED);
      SiteSession session = new SiteSession(call, member.get(), certifiedUntil);
      sessions.put(call, session);
      call.request(1);
      session.helloDeadline =
          thread.schedule(
              Listener.SILENCE,
              () -> end(call, Status.DEADLINE_EXCEEDED.withDescription("no Hello came")));
    }
  }

  /** A call has sent a message that is no answer; an empty one stands for any other frame. */
  void received(SiteCall call, ToServer message) {
    thread.execute(() -> {
      SiteSession session = sessions.get(call);
      if (session != null) {
        Runnable replace =
            () -> endEach(other -> other.joined && other.member.equals(session.member), REPLACED);
        handshake.receive(session, message, replace).ifPresent(status -> end(call, status));
      }
    });
  }

  /** The sites that have joined and are connected. Not for the registry's own thread. */
  List<SiteSession> joined() {
    List<SiteSession> joined = new ArrayList<>();
    thread.await(
        () -> sessions.values().stream().filter(session -> session.joined).forEach(joined::add));
    return joined;
  }

  /** Ends a call soon. The caller may hold any lock. */
  void ended(SiteCall call, Status status) {
    thread.execute(() -> end(call, status));
  }

  /** Changes the task, and has each site that knows the earlier one dial again. */
  void replaceTask(TaskOffer next, Runnable beforeAnyJoins) {
    thread.await(() -> {
      handshake.replace(next);
      endEach(
          session -> session.negotiation != null,
          Status.UNAVAILABLE.withDescription("the task has changed"));
      beforeAnyJoins.run();
    });
  }

  private void endEach(Predicate<SiteSession> which, Status status) {
    sessions.values().stream().filter(which).toList().forEach(session -> end(session.call, status));
  }

  private void end(SiteCall call, Status status) {
    SiteSession session = sessions.remove(call);
    if (session == null) {
      return;
    }
    session.helloDeadline.cancel(false);
    call.close(status);
    call.release(status);
    if (closeStatus.isEmpty() && !call.receipt().isDone()) {
      if (session.joined) {
        session.seat.ifPresent(seats::left);
      }
      // What follows a semicolon is advice for the site
      log.info(
          session.member,
          (session.joined ? "disconnected: " : "did not join: ")
              + status.getDescription().replaceFirst(";.*", ""));
    }
  }

  /** Ends all calls with a status, also later ones. Only the first status counts. */
  void endAll(Status status) {
    endAll(status, session -> Optional.empty());
  }

  /** The same, with the remark that there may be for a site that has joined. */
  void endAll(Status status, Function<SiteSession, Optional<String>> remarks) {
    thread.await(() -> {
      Status first = closeStatus.orElse(status);
      closeStatus = Optional.of(first);
      for (SiteSession session : List.copyOf(sessions.values())) {
        Optional<String> remark = session.joined ? remarks.apply(session) : Optional.empty();
        end(session.call, remark.map(first::augmentDescription).orElse(first));
      }
    });
  }
}
