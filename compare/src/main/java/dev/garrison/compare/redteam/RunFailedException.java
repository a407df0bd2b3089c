package dev.garrison.compare.redteam;

import dev.garrison.core.ExitStatus;
import dev.garrison.core.Failure;

/** A run failed because of the machine or a bug, not because of its options. */
final class RunFailedException extends RuntimeException implements ExitStatus {
  private static final long serialVersionUID = 1L;

  private final String details;

  /**
   * @param reason what happened
   * @param details lines that help to find the cause, like a stack trace; may be empty
   */
  RunFailedException(String reason, String details) {
    super(reason);
    this.details = details;
  }

  @Override
  public int status() {
    return Failure.STATUS;
  }

  String details() {
    return details;
  }
}
