package dev.garrison.cluster.link;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusException;
import org.junit.jupiter.api.Test;

class LivenessTest {
  /** The clock overflows during each test. */
  private static long at(int seconds) {
    return Long.MAX_VALUE - SECONDS.toNanos(3) + SECONDS.toNanos(seconds);
  }

  private final Liveness liveness = new Liveness(Timing.DEFAULT, at(0));

  @Test
  void pingsEveryFiveSeconds() {
    assertFalse(liveness.isPingDue(at(4)));
    assertEquals(at(5), liveness.nextCheck());
    assertTrue(liveness.isPingDue(at(5)));
    assertFalse(liveness.isPingDue(at(9)));
    assertTrue(liveness.isPingDue(at(10)));
  }

  @Test
  void theOtherEndIsLostTwentySecondsAfterItsLastByte() throws StatusException {
    liveness.heard(at(7));
    assertTrue(liveness.isPingDue(at(25)));
    assertEquals(at(27), liveness.nextCheck());
    liveness.silent(at(26));
    StatusException e = assertThrows(StatusException.class, () -> liveness.silent(at(27)));
    assertEquals("no sign of life for 20 s", e.getStatus().getDescription());
  }

  @Test
  void thePingsOfAnHourMayArriveAtOnce() throws StatusException {
    for (int i = 0; i < 2 * 720 + 16; i++) {
      liveness.pinged(at(3600));
    }
    assertThrows(StatusException.class, () -> liveness.pinged(at(3600)));
  }
}
