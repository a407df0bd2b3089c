package dev.garrison.cluster.udp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class DatagramLagTest {
  private static final long MS = 1_000_000;

  private final DatagramLag lag = new DatagramLag();

  private long waitOf(long step, long now) {
    lag.expected(step);
    return lag.answered(step, now);
  }

  @Test
  void onlyTheFirstLossCostsALongWait() {
    assertEquals(1000 * MS, waitOf(0, 0));
    lag.lost();
    assertEquals(20 * MS, waitOf(1, 1000 * MS));
  }

  @Test
  void aDatagramOfAStepLongPastLengthensTheWaitUntilTheLagIsGone() {
    lag.lost();
    for (int step = 0; step < 10; step++) {
      assertEquals(20 * MS, waitOf(step, step * 20L * MS));
    }
    lag.arrived(0, 200 * MS);
    assertEquals(370 * MS, waitOf(10, 200 * MS));
    for (int step = 11; step < 60; step++) {
      lag.expected(step);
    }
    assertTrue(waitOf(60, 9000 * MS) < 21 * MS);
  }

  @Test
  void aStepThatWasNotAnsweredTeachesNothing() {
    lag.lost();
    waitOf(3, 0);
    // The step is asked again
    lag.expected(3);
    for (long step : new long[] {3, 0, -1, 3 + 256, Long.MIN_VALUE, Long.MAX_VALUE}) {
      lag.arrived(step, 5000 * MS);
    }
    assertEquals(20 * MS, lag.answered(3, 5000 * MS));
  }
}
