package dev.garrison.sites.member;

import com.google.common.base.CharMatcher;
import com.google.common.base.Preconditions;
import com.google.protobuf.TextFormat;
import dev.garrison.cluster.sites.proto.Joined;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.OutgoingPiece;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.proto.Answered;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.cluster.wire.proto.StateVector;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.sites.member.SiteLog.Send;
import java.util.OptionalLong;

/**
 * The one exit of a site: every frame after the greeting passes here, and is logged before it
 * leaves. A worker's answers are rebuilt from the fields that may leave. No error's text does, and
 * in a private task no loss, score or count. One thread at a time.
 */
final class OutgoingFilter {
  private final SiteLog log;
  private final Consent consent;
  private boolean withholds = true;
  private int updateChannel;
  private long updateBytes;
  private String label = "";

  OutgoingFilter(SiteLog log, Consent consent) {
    this.log = log;
    this.consent = consent;
  }

  /**
   * Prepares for the answers to a task.
   *
   * @param vectorBytes of one coded update
   */
  void accept(OfferedTask offer, long vectorBytes) {
    withholds = offer.isPrivate() || consent.budget().isPresent();
    updateChannel = PieceHeader.proposal(offer.task().getSeat());
    updateBytes = vectorBytes + (withholds ? 0 : Float.BYTES * (1L + offer.task().getStateSize()));
  }

  /**
   * Logs a frame, and returns what may leave of it.
   *
   * @throws Departure if nothing may
   */
  Frame<ToServer> pass(Frame<ToServer> frame) {
    if (frame instanceof Frame.Control<ToServer> control) {
      ToServer message = disclosed(control.message());
      log(message);
      label = "";
      return new Frame.Control<>(message);
    } else if (!(frame instanceof OutgoingPiece<ToServer> piece)) {
      consent.countUpdate();
      log.send(Send.UPDATE, OptionalLong.empty(), frame.size(), "malformed, in a drill");
    } else if (piece.header().channel() == updateChannel && piece.header().offset() == 0) {
      consent.countUpdate();
      log.send(Send.UPDATE, OptionalLong.of(piece.header().step()), updateBytes, "");
    }
    return frame;
  }

  /** Sets what the log says before the text of the next message. */
  void labelNext(String text) {
    label = text;
  }

  private ToServer disclosed(ToServer message) {
    ToServer.Builder out = ToServer.newBuilder();
    return switch (message.getMessageCase()) {
      case JOINED ->
          withholds
              ? out.setJoined(
                      Joined.newBuilder()
                          .setNoScores(true)
                          .setSpent(message.getJoined().getSpent())
                          .setPrivacyUnit(message.getJoined().getPrivacyUnit())
                          .setRemark(message.getJoined().getRemark()))
                  .build()
              : message;
      case ANSWERED -> out.setAnswered(answer(message.getAnswered())).build();
      case EVALUATED ->
          withholds || !message.getEvaluated().getProblem().isEmpty()
              ? out.setEvaluated(
                      Evaluated.newBuilder()
                          .setStep(message.getEvaluated().getStep())
                          .setProblem(
                              withholds ? "scores stay at the site" : Departure.UNDISCLOSED))
                  .build()
              : message;
      case AVERAGES -> {
        Preconditions.checkState(!withholds, "batch statistics in a private task");
        yield message;
      }
      case STATE_VECTOR, STATE_SENT, DRIFTED, PENDING, REFUSED, LEAVING, FINAL_MODEL_RECEIVED ->
          message;
      case HELLO, READY, DATA_WANTED, MESSAGE_NOT_SET ->
          throw new IllegalArgumentException("not an answer: " + message.getMessageCase());
    };
  }

  private Answered.Builder answer(Answered own) {
    Answered.Builder answer =
        Answered.newBuilder()
            .setWorker(own.getWorker())
            .setStep(own.getStep())
            .setSent(own.getSent());
    if (!own.getProblem().isEmpty()) {
      if (consent.budget().isPresent()) {
        // If failures depended on the sampled rows, their pattern would be a channel without noise
        throw Departure.failure("a private step failed: " + own.getProblem());
      }
      answer.setProblem(Departure.UNDISCLOSED);
    }
    return withholds ? answer.setLossWithheld(true) : answer.setLoss(own.getLoss());
  }

  private void log(ToServer message) {
    if (message.hasAverages() || message.getAnswered().getSent()) {
      // The update's line covers them
      return;
    }
    if (message.hasStateVector()) {
      StateVector vector = message.getStateVector();
      log.send(
          Send.STATE, OptionalLong.empty(), Float.BYTES * vector.getLength(), vector.getName());
      return;
    }
    boolean scores = message.hasEvaluated() && message.getEvaluated().getProblem().isEmpty();
    log.send(
        scores ? Send.SCORES : message.hasJoined() ? Send.JOINED : Send.NOTICE,
        scores ? OptionalLong.of(message.getEvaluated().getStep()) : OptionalLong.empty(),
        message.getSerializedSize(),
        label
            + CharMatcher.whitespace()
                .trimAndCollapseFrom(TextFormat.printer().printToString(message), ' '));
  }
}
