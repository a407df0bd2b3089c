package dev.garrison.cluster.remote;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DelayAccountTest {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1000 * MILLI;

  /** A checkpoint is due after each second of work, and the node delays every so many of them. */
  @ParameterizedTest
  @CsvSource({
    "1, 9000, 1, false",
    "1, 9000, 2, true",
    "1, 900, 1, true",
    "3, 60000, 1, true",
    "3, 400, 3, false"
  })
  void liarsTakeATwentiethOfTheTimeAtMost(int byzantine, long millis, int every, boolean delivers) {
    DelayAccount account = new DelayAccount(0, byzantine);
    long now = 0;
    long lost = 0;
    int asked = 0;
    for (int checkpoint = 0; checkpoint < 100_000; checkpoint++) {
      now += SECOND;
      if (!account.skips(now, false)) {
        boolean delays = asked++ % every == 0;
        long delay = delays ? millis * MILLI : 0;
        now += delay;
        lost += delay;
        account.charge(now, delay, delivers || !delays);
      }
    }
    // The credit and the latest delay are not made up for yet
    long settled = lost - 5 * SECOND - millis * MILLI;
    assertTrue(settled > 0 && byzantine * settled <= now / 20, lost + " of " + now);
  }

  @Test
  void aMomentsDelayHasNoConsequence() {
    DelayAccount account = new DelayAccount(0, 1);
    account.charge(4 * SECOND, 4 * SECOND, true);
    assertFalse(account.skips(4 * SECOND, false));
  }

  @Test
  void theLastCheckpointWaitsForASlowNodeButNotForOneThatFailedSlowly() {
    DelayAccount account = new DelayAccount(0, 1);
    account.charge(9 * SECOND, 9 * SECOND, true);
    assertTrue(account.skips(10 * SECOND, false));
    assertFalse(account.skips(10 * SECOND, true));
    account.charge(19 * SECOND, 9 * SECOND, false);
    assertTrue(account.skips(20 * SECOND, true));
  }
}
