package dev.garrison.core;

import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * The end of a program that fails through no mistake of the user's: the machine's fault is one line
 * with the remedy, a bug has all there is to report it. Stateless, any thread.
 */
public final class Failure {
  /** Exit status of a program that the machine or a bug ended. */
  public static final int STATUS = 1;

  private static final int USER_ERROR = 2;

  private Failure() {}

  /**
   * Says why a program ends.
   *
   * @param err where to
   * @return {@link #STATUS}, or 2 if a plugin of the user's does not link
   */
  public static int report(Throwable failure, PrintStream err) {
    return report(
        failure,
        failure instanceof UncheckedIOException machine
            ? Reason.withFile(machine)
            : Reason.of(failure),
        err);
  }

  /**
   * Says why a program ends, after the plugin that is to blame.
   *
   * @param registry of the plugins in use
   * @param err where to
   * @return {@link #STATUS}, or 2 if a plugin of the user's does not link
   */
  public static int report(Throwable failure, PluginRegistry registry, PrintStream err) {
    return report(failure, PluginBlame.reason(failure, registry), err);
  }

  private static int report(Throwable failure, String reason, PrintStream err) {
    Optional<String> unlinked = LinkFailure.behind(failure);
    if (unlinked.isPresent()) {
      err.println("error: " + unlinked.get());
      return USER_ERROR;
    }
    boolean machine =
        failure instanceof UncheckedIOException
            || ExhaustedMemory.behind(failure).isPresent()
            || NativeLibrary.behind(failure).isPresent();
    if (!machine) {
      // Whoever wrote the code wants to see where
      failure.printStackTrace(err);
    }
    err.println("error: " + reason);
    return STATUS;
  }
}
