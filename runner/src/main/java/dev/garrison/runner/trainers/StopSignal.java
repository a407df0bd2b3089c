package dev.garrison.runner.trainers;

import dev.garrison.core.marks.Internal;
import dev.garrison.runner.process.EndSignals;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Asks a run to finish its step and shut down in order. SIGINT, SIGTERM and SIGHUP do this, and a
 * second one ends the process at once. SIGUSR1 and SIGUSR2 do it too: batch systems send them to
 * warn that a job's time is nearly over. Any thread.
 */
public final class StopSignal {
  private static final int SIGTERM = 15;

  private final AtomicInteger status = new AtomicInteger();
  private final CountDownLatch asked = new CountDownLatch(1);
  private final List<Runnable> actions = new CopyOnWriteArrayList<>();

  /** Handles the signals of this process from now on. */
  public static StopSignal install() {
    StopSignal stop = new StopSignal();
    EndSignals.handle(stop::ask);
    // The JVM itself needs SIGUSR2 to suspend threads, unless told to use another signal, as
    // bin/launch does.
    for (String warning : List.of("USR1", "USR2")) {
      sun.misc.Signal.handle(
          new sun.misc.Signal(warning), signal -> stop.ask(EndSignals.status(signal.getNumber())));
    }
    return stop;
  }

  /** Asks the run to stop. */
  public void ask() {
    ask(EndSignals.status(SIGTERM));
  }

  private void ask(int exitStatus) {
    status.compareAndSet(0, exitStatus);
    asked.countDown();
    actions.forEach(Runnable::run);
  }

  /** Runs an action on a stop request, immediately if there was one. It may run more than once. */
  public void whenAsked(Runnable action) {
    actions.add(action);
    if (isAsked()) {
      action.run();
    }
  }

  /** Whether the run was asked to stop. */
  public boolean isAsked() {
    return asked.getCount() == 0;
  }

  /**
   * Returns the exit status of a run that the first request cut short: 128 plus the signal's
   * number. A request without a signal counts as SIGTERM. It is 0 before any request.
   */
  @Internal
  public int status() {
    return status.get();
  }

  /** Waits for a stop request. */
  public void await() throws InterruptedException {
    asked.await();
  }

  /** Waits for a stop request for at most {@code millis}; returns whether there was one. */
  public boolean await(long millis) throws InterruptedException {
    return asked.await(millis, TimeUnit.MILLISECONDS);
  }
}
