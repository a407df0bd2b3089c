package dev.garrison.cluster.accounts;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The clock for members' deadlines. It stands still while this process is suspended, or a thread
 * that reads their answers is behind, so nobody is late by the server's own delay. Thread-safe.
 */
public final class ServerClock extends Ticker {
  private static final Duration PROBE_PERIOD = Duration.ofMillis(100);

  /** The time without a probe after which a thread counts as behind. */
  private static final Duration TOLERANCE = Duration.ofMillis(250);

  private final Ticker wall;
  private final Map<ScheduledExecutorService, Long> lastProbes = new HashMap<>();
  private long lastReading;
  private long stalled;

  /** Creates a clock that follows another until it watches a thread. */
  public ServerClock(Ticker wall) {
    this.wall = wall;
    this.lastReading = wall.read();
  }

  /** Probes the one thread of an executor, until that is shut down. */
  public void watch(ScheduledExecutorService thread) {
    probed(thread);
    var _ =
        thread.scheduleWithFixedDelay(
            () -> probed(thread), 0, PROBE_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
  }

  private synchronized void probed(ScheduledExecutorService thread) {
    advance();
    lastProbes.put(thread, lastReading);
  }

  @Override
  public synchronized long read() {
    advance();
    return lastReading - stalled;
  }

  private void advance() {
    long now = wall.read();
    lastProbes.keySet().removeIf(ScheduledExecutorService::isShutdown);
    long overdue = 0;
    for (long probe : lastProbes.values()) {
      overdue = Math.max(overdue, now - probe - TOLERANCE.toNanos());
    }
    stalled += Math.min(overdue, now - lastReading);
    lastReading = now;
  }
}
