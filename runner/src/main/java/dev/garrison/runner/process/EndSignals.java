package dev.garrison.runner.process;

import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/**
 * Handles SIGINT, SIGTERM and SIGHUP. The first asks the process to end in order, a second one ends
 * it at once. A signal that the parent process set to be ignored, as nohup does with SIGHUP, stays
 * ignored: the JVM ensures that. Any thread.
 */
public final class EndSignals {
  /**
   * Within this time, another SIGTERM or SIGHUP counts as the same request: {@code timeout} signals
   * its child and then the child's process group, and both the kernel and the shell report the end
   * of a terminal.
   */
  private static final Duration ONE_WISH = Duration.ofSeconds(1);

  /** Shells add this to a signal's number to get the exit status. */
  private static final int SIGNALLED = 128;

  private final IntConsumer wish;
  private final LongSupplier nanoTime;
  private final IntConsumer halt;
  private boolean asked;
  private long askedAt;

  EndSignals(IntConsumer wish, LongSupplier nanoTime, IntConsumer halt) {
    this.wish = wish;
    this.nanoTime = nanoTime;
    this.halt = halt;
  }

  /**
   * Handles the signals of this process from now on.
   *
   * @param wish gets the {@link #status} of the first signal, and of others that count as the same
   *     request; on any thread
   */
  public static void handle(IntConsumer wish) {
    EndSignals signals = new EndSignals(wish, System::nanoTime, Halt::now);
    // Not imported: Javadoc would warn of the import, and cannot be told not to
    for (String name : List.of("INT", "TERM", "HUP")) {
      sun.misc.Signal.handle(
          new sun.misc.Signal(name), signal -> signals.came(name, signal.getNumber()));
    }
  }

  /** Ignores SIGUSR1 and SIGUSR2, with which batch systems warn all processes of a job. */
  public static void ignoreWarnings() {
    for (String warning : List.of("USR1", "USR2")) {
      // Not SIG_IGN, which child processes would inherit.
      sun.misc.Signal.handle(new sun.misc.Signal(warning), signal -> {});
    }
  }

  /** Returns the exit status of a process that the signal with this number has stopped. */
  public static int status(int number) {
    return SIGNALLED + number;
  }

  /** Handles one signal. */
  void came(String name, int number) {
    if (isOrder(name)) {
      halt.accept(status(number));
    } else {
      wish.accept(status(number));
    }
  }

  private synchronized boolean isOrder(String name) {
    long now = nanoTime.getAsLong();
    if (!asked) {
      asked = true;
      askedAt = now;
      return false;
    }
    return name.equals("INT") || now - askedAt >= ONE_WISH.toNanos();
  }
}
