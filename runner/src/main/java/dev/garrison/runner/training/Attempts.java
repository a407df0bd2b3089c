package dev.garrison.runner.training;

import dev.garrison.core.Reason;
import dev.garrison.core.files.UncheckedIo;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Runs several actions, each one even if earlier ones failed. Keeps the first failure and logs
 * later ones that have another reason. One thread.
 */
final class Attempts {
  private static final Logger LOG = LogManager.getLogger();

  private Throwable failure;

  /** Runs an action; returns whether it completed. */
  boolean go(UncheckedIo.Action action) {
    try {
      UncheckedIo.run(action);
      return true;
    } catch (RuntimeException | Error e) {
      note(e);
      return false;
    }
  }

  private void note(Throwable e) {
    if (failure == null) {
      failure = e;
    } else if (e != failure) {
      // Often the same problem again: an unreadable image, a full disk, no memory.
      if (!Reason.of(e).equals(Reason.of(failure))) {
        LOG.error("also, on the way out: {}", Reason.of(e));
      }
      failure.addSuppressed(e);
    }
  }

  /** The first failure, if any. */
  Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }
}
