package dev.garrison.sites.server;

import dev.garrison.cluster.sites.proto.Notice;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.sites.federation.Member;
import java.time.Instant;
import java.util.OptionalInt;
import java.util.concurrent.Future;

/** A member's call, and how far it has come. Only the registry's thread changes it. */
final class SiteSession {
  final SiteCall call;
  final Member member;
  final Instant certifiedUntil;
  Future<?> helloDeadline;

  /** Null before the site's Hello. */
  Negotiation negotiation;

  /** The seat that it was offered; empty if it only evaluates, or only awaits the final model. */
  OptionalInt seat = OptionalInt.empty();

  int pendingMessages;
  boolean joined;
  boolean reportsScores;

  SiteSession(SiteCall call, Member member, Instant certifiedUntil) {
    this.call = call;
    this.member = member;
    this.certifiedUntil = certifiedUntil;
  }

  /** Shows a line to the member. Any thread, once it has joined. */
  void tell(String text) {
    call.sender()
        .outbox()
        .send(ToNode.newBuilder().setNotice(Notice.newBuilder().setText(text)).build());
  }
}
