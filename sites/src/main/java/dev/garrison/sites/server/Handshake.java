package dev.garrison.sites.server;

import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Ints;
import dev.garrison.cluster.sites.proto.Hello;
import dev.garrison.cluster.sites.proto.Joined;
import dev.garrison.cluster.sites.proto.Leaving;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.federation.Member;
import dev.garrison.sites.federation.SiteFeatures;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Leads a site from its Hello to its seat, and hears why it leaves. The registry's thread. */
final class Handshake {
  private static final Duration RENEW_WITHIN = Duration.ofDays(180);
  private static final int MOST_PENDING = 10;

  private final Federation federation;
  private volatile TaskOffer offer;

  /** Present if the run is complete: the sites that are still to get its model. */
  private volatile Optional<Set<String>> recipients = Optional.empty();

  private final Seats seats;
  private final SpentSites spent;
  private final List<SeatRoute> routes;
  private final SiteLog log;
  private final Set<String> fallenBack = ConcurrentHashMap.newKeySet();

  Handshake(
      Federation federation, TaskOffer offer, Seats seats, List<SeatRoute> routes, SiteLog log) {
    this.federation = federation;
    this.offer = offer;
    this.seats = seats;
    spent = new SpentSites(seats, routes.size());
    this.routes = routes;
    this.log = log;
  }

  /** Adds to the task, before any site has it. */
  void extend(UnaryOperator<Task.Builder> more) {
    offer =
        new TaskOffer(more.apply(offer.task().toBuilder()).build(), offer.files(), offer.frozen());
  }

  /** From now on only these sites can join, and they take no seat. Any thread. */
  void deliverOnlyTo(Set<String> names) {
    recipients = Optional.of(Set.copyOf(names));
  }

  TaskOffer offer() {
    return offer;
  }

  /** The caller ends all calls that have the earlier one. */
  void replace(TaskOffer next) {
    offer = next;
  }

  /**
   * Handles a message.
   *
   * @param replace ends the member's earlier call
   * @return the status with which this call is to end, if it is
   */
  Optional<Status> receive(SiteSession session, ToServer message, Runnable replace) {
    boolean offered = session.negotiation != null && !session.joined;
    if (message.hasHello() && session.negotiation == null) {
      return hello(session, message.getHello());
    } else if (message.hasJoined() && offered && session.call.sender().outbox().isEmpty()) {
      return join(session, message.getJoined(), replace);
    } else if (message.hasPending() && offered && session.pendingMessages < MOST_PENDING) {
      session.pendingMessages++;
      String note = "has not joined yet: " + PeerText.clean(message.getPending().getReason());
      seats.note(session.member, note);
      log.info(session.member, note);
      session.call.request(1);
      return Optional.empty();
    } else if (message.hasRefused()) {
      noteIfSpent(session, message.getRefused().getReason(), false);
      return refuse(session, "it refuses: " + PeerText.clean(message.getRefused().getReason()));
    } else if (message.hasLeaving()) {
      Leaving leaving = message.getLeaving();
      noteIfSpent(session, leaving.getReason(), leaving.getReturns());
      String why = "it has left: " + PeerText.clean(leaving.getReason());
      return refuse(session, why)
          .map(status -> leaving.getReturns() ? Status.UNAVAILABLE.withDescription(why) : status);
    }
    return Optional.of(
        Status.INVALID_ARGUMENT.withDescription(
            session.joined
                ? "it sent something that it was not asked for"
                : "malformed greeting: expected Hello, then Joined or Refused"));
  }

  private void noteIfSpent(SiteSession session, String reason, boolean returns) {
    if (session.negotiation != null && session.negotiation.isPrivate()) {
      spent.left(session.member, reason, returns);
    }
  }

  private Optional<Status> refuse(SiteSession session, String why) {
    seats.note(session.member, why.replaceFirst(";.*", ""));
    return Optional.of(Status.FAILED_PRECONDITION.withDescription(why));
  }

  private Optional<Status> hello(SiteSession session, Hello hello) {
    session.helloDeadline.cancel(false);
    Negotiation negotiation =
        new Negotiation(
            hello,
            offer.task().toBuilder().setRun(seats.run()).setCurrentStep(seats.step()).build());
    session.negotiation = negotiation;
    if (recipients.filter(names -> !names.contains(session.member.name())).isPresent()) {
      return Optional.of(
          Status.UNAVAILABLE.withDescription(
              "the server only delivers a complete run's model to other sites"));
    }
    Optional<String> refusal = negotiation.refusal();
    if (refusal.isPresent()) {
      return refuse(session, refusal.get());
    }
    if (!negotiation.evaluatesOnly() && recipients.isEmpty()) {
      session.seat = seats.offer(session.member);
      if (session.seat.isEmpty()) {
        return Optional.of(
            Status.UNAVAILABLE.withDescription("all %d seats are taken".formatted(routes.size())));
      }
    }
    Task.Builder task = negotiation.agreed().setSeat(session.seat.orElse(0));
    if (federation.now().plus(RENEW_WITHIN).isAfter(session.certifiedUntil)) {
      task.setCertificate(federation.certify(session.member));
    }
    session.call.sender().outbox().send(offer.messages(task.build()));
    session.call.request(1);
    return Optional.empty();
  }

  private Optional<Status> join(SiteSession session, Joined joined, Runnable replace) {
    Member member = session.member;
    if (session.seat.isPresent() && !seats.offer(member).equals(session.seat)) {
      return Optional.of(Status.UNAVAILABLE.withDescription("the seats have changed meanwhile"));
    }
    if (joined.getFrozenWanted()) {
      try {
        offer.sendFrozen(session.call.sender().outbox());
      } catch (IOException | UserException e) {
        log.warn(member, "the frozen values cannot be read: " + Reason.of(e));
        return refuse(session, "the server cannot read the frozen values; tell its operator");
      }
    }
    replace.run();
    session.joined = true;
    session.reportsScores = !joined.getNoScores() && !session.negotiation.isPrivate();
    session.call.scores().reportTo(scores -> seats.scored(member, session.seat, scores));
    if (session.negotiation.has(SiteFeatures.SAME_MODEL)) {
      session.call.sender().receiverKeepsModels();
    }
    seats.evaluatesOnly(member, session.seat.isEmpty());
    boolean isSpent = joined.getSpent() && session.negotiation.isPrivate();
    if (session.negotiation.isPrivate()) {
      spent.joined(member, isSpent);
      seats.protects(member, PeerText.clean(joined.getPrivacyUnit()));
    }
    if (isSpent) {
      session.seat = OptionalInt.empty();
    }
    if (session.seat.isPresent()) {
      if (session.negotiation.wantsClassCounts()) {
        // Before the site is seated, since the run may begin at once
        seats.claimClasses(member, Ints.toArray(joined.getClassCountsList()));
      }
      routes.get(session.seat.getAsInt()).attach(session, joined.getExamples());
      log.info(member, "joined in seat " + session.seat.getAsInt());
    } else {
      session.call.request(1);
      log.info(
          member,
          isSpent || recipients.isPresent()
              ? "joined only for the final model"
              : "joined only to evaluate");
    }
    String remark = PeerText.clean(joined.getRemark());
    if (seats.note(member, remark) && !remark.isEmpty()) {
      log.remark(member, remark);
    }
    session
        .negotiation
        .omissions()
        .filter(line -> recipients.isEmpty())
        .ifPresent(line -> log.remark(member, line));
    session.negotiation.missingBias().ifPresent(line -> log.remark(member, line));
    if (joined.getKernelFallback() && fallenBack.add("site " + member.name())) {
      log.info(member, "oneDNN failed its check there, so it computes without, which is slower");
    }
    return Optional.empty();
  }

  SpentSites spent() {
    return spent;
  }

  /** The sites that have said that they compute without oneDNN. Any thread. */
  ImmutableSet<String> fallenBack() {
    return ImmutableSet.copyOf(fallenBack);
  }
}
