package dev.garrison.sites.member;

import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;

/** The site ends its part in a run. The message is for the member, and never leaves the site. */
final class Departure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** What the server gets in place of an error's text, which could quote an example. */
  static final String UNDISCLOSED = "the reason is printed at the site";

  enum Kind {
    /** The task is refused before any example is read. Another task may do. */
    TASK,
    /** The site has sent all that its member allows. */
    SPENT,
    /** The privacy budget allows no more of this run. The site dials again for the final model. */
    RETURNING,
    /** The data or the run failed, and the member has to look. */
    FAILURE
  }

  private final Kind kind;
  private final String told;

  private Departure(Kind kind, String told, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
    this.told = told;
  }

  /** A refusal whose reason depends on no example, so that both ends learn it. */
  static Departure refusal(String reason) {
    return new Departure(Kind.TASK, reason, refused(reason), null);
  }

  static Departure refusal(UserException cause) {
    return new Departure(Kind.TASK, cause.getMessage(), refused(cause.getMessage()), cause);
  }

  /** A refusal whose reason may name files of this machine. */
  static Departure unusableTask(UserException cause) {
    return new Departure(
        Kind.TASK,
        "it does not accept the task; " + UNDISCLOSED,
        refused(cause.getMessage()),
        cause);
  }

  static Departure failure(String reason) {
    return new Departure(
        Kind.FAILURE, "it does not accept the task; " + UNDISCLOSED, refused(reason), null);
  }

  static Departure violation(String what) {
    return failure("it broke the protocol: " + what);
  }

  static Departure unusableData(UserException cause) {
    return new Departure(
        Kind.FAILURE,
        "its data do not fit the schema or its own limits; " + UNDISCLOSED,
        "--data: " + Escape.oneLine(cause.getMessage()),
        cause);
  }

  static Departure spent(String reason, String remedy) {
    return new Departure(
        Kind.SPENT, reason, "this site left the run: " + reason + "; " + remedy, null);
  }

  static Departure returning(String reason) {
    return new Departure(Kind.RETURNING, reason, reason, null);
  }

  private static String refused(String reason) {
    return "the server's task is refused: " + PeerText.clean(reason);
  }

  Kind kind() {
    return kind;
  }

  /** The line for the server. */
  String told() {
    return PeerText.clean(told);
  }
}
