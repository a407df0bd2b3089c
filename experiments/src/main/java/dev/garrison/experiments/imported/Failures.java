package dev.garrison.experiments.imported;

import dev.garrison.core.Reason;
import dev.garrison.core.UserException;

/** What TensorFlow says about somebody's model, in one line. */
final class Failures {
  private Failures() {}

  /**
   * An error for the user.
   *
   * @param what cannot be done
   */
  static UserException of(String what, RuntimeException failure) {
    return new UserException(
        "saved-model: %s: %s"
            .formatted(what, Reason.of(failure).lines().findFirst().orElse("no reason given")),
        failure);
  }
}
