package dev.garrison.cluster.accounts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ServerClockTest {
  private static final class ManualThread extends ScheduledThreadPoolExecutor {
    private Runnable probe = () -> {};

    ManualThread() {
      super(0);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
        Runnable action, long first, long delay, TimeUnit unit) {
      probe = action;
      return null;
    }
  }

  private final ManualClock wall = new ManualClock();
  private final ServerClock clock = new ServerClock(wall);

  /** Returns the clock's milliseconds after ten seconds in which these threads keep up. */
  private long afterTenSeconds(ManualThread... running) {
    for (int k = 0; k < 100; k++) {
      wall.advance(Duration.ofMillis(100));
      for (ManualThread thread : running) {
        thread.probe.run();
      }
    }
    return Duration.ofNanos(clock.read()).toMillis();
  }

  @Test
  void itStandsStillWhileAnyThreadIsBehind() {
    ManualThread first = new ManualThread();
    ManualThread second = new ManualThread();
    clock.watch(first);
    clock.watch(second);
    assertEquals(10_000, afterTenSeconds(first, second));
    assertEquals(10_250, afterTenSeconds(first));
    assertEquals(10_250, afterTenSeconds());
    assertEquals(20_150, afterTenSeconds(first, second));
    second.shutdown();
    assertEquals(30_150, afterTenSeconds(first));
  }
}
