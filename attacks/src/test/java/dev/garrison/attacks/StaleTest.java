package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StaleTest extends LocalAttackContract {
  @Override
  String spec() {
    return "stale,lag:3";
  }

  @Test
  void sendsItsOldestUntilItHasOneOfTheAge() {
    Stale stale = new Stale(2);
    assertEquals(10, send(stale, 0, 10));
    assertEquals(10, send(stale, 1, 11));
    assertEquals(10, send(stale, 2, 12));
    assertEquals(11, send(stale, 3, 13));
    assertEquals(12, send(stale, 4, 14));
  }

  @Test
  void lagsOneStepUnlessTold() {
    LocalAttack stale = (LocalAttack) AttackPlugins.create("stale");
    assertEquals(10, send(stale, 0, 10));
    assertEquals(10, send(stale, 1, 11));
    assertEquals(11, send(stale, 2, 12));
  }

  @Test
  void sendsTheNewestOldEnoughWhereItMissedTheStep() {
    Stale stale = new Stale(2);
    send(stale, 0, 10);
    send(stale, 1, 11);
    assertEquals(11, send(stale, 4, 14));
    assertEquals(11, send(stale, 5, 15));
    assertEquals(14, send(stale, 6, 16));
    assertEquals(16, send(stale, 100, 17));
    assertEquals(16, send(stale, 101, 18));
    assertEquals(17, send(stale, 102, 19));
  }

  @Test
  void startsAtAnyStep() {
    Stale stale = new Stale(1);
    assertEquals(10, send(stale, 1L << 40, 10));
    assertEquals(10, send(stale, (1L << 40) + 1, 11));
    assertEquals(11, send(stale, (1L << 40) + 2, 12));
  }

  @Test
  void aRepeatedStepReplacesWhatWasKept() {
    Stale stale = new Stale(1);
    send(stale, 0, 10);
    send(stale, 1, 11);
    send(stale, 2, 12);
    assertEquals(11, send(stale, 2, 22));
    assertEquals(22, send(stale, 3, 13));
    assertEquals(30, send(stale, 0, 30));
  }

  @Test
  void restoresLongStepNumbersExactly() {
    long step = (1L << 40) + 12_345_678_901L;
    Stale killed = new Stale(2);
    send(killed, step, 10);
    send(killed, step + 1, 11);
    Stale resumed = new Stale(2);
    resumed.restore(killed.state());
    assertEquals(10, send(resumed, step + 2, 12));
    assertEquals(11, send(resumed, step + 3, 13));
    assertEquals(12, send(resumed, step + 4, 14));
  }

  @Test
  void keepsOneMoreThanItsLag() {
    Stale stale = new Stale(3);
    for (int step = 0; step < 20; step++) {
      send(stale, step, step);
    }
    assertEquals(5, stale.state().size(), "four proposals and their steps");
  }

  @Test
  void allocatesNothingLongOnceItsHistoryIsFull() {
    int d = 100_000;
    Stale stale = new Stale(2);
    float[] proposal = new float[d];
    for (int step = 0; step < 5; step++) {
      stale.tamper(step, proposal);
    }
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int step = 5; step < 10; step++) {
      stale.tamper(step, proposal);
    }
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(bytes < d, bytes + " bytes allocated for d=" + d);
  }

  @Test
  void refusesAStateThatIsNotItsOwn() {
    assertRestoreRefused(Map.of(), "the state has no \"steps\"");
    assertRestoreRefused(Map.of("steps", new float[] {1, 0, 5}), "the state has no \"proposal-0\"");
    assertRestoreRefused(
        Map.of("steps", new float[] {2, 0, 5}), "the state's \"steps\" is of another kind");
    assertRestoreRefused(Map.of("steps", new float[0]), "the state's \"steps\" is of another kind");
    assertRestoreRefused(
        Map.of(
            "steps", new float[] {2, 0, 5, 0, 6},
            "proposal-0", new float[3],
            "proposal-1", new float[4]),
        "stale: expected proposals of length 3, got 4");
  }

  @Test
  void refusesAProposalOfAnotherLength() {
    Stale stale = new Stale(1);
    stale.tamper(0, new float[3]);
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> stale.tamper(1, new float[2]));
    assertEquals("stale: expected proposals of length 3, got 2", refused.getMessage());
  }

  @Test
  void refusesALagBelowOne() {
    AttackPlugins.assertRefused(
        "stale,lag:0", "stale: argument lag (int in [1, inf), default 1): got \"0\"");
  }

  private static float send(LocalAttack stale, long step, float value) {
    float[] proposal = {value, -value};
    assertTrue(stale.tamper(step, proposal));
    assertEquals(-proposal[0], proposal[1]);
    return proposal[0];
  }

  private static void assertRestoreRefused(Map<String, float[]> state, String message) {
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> new Stale(1).restore(state));
    assertEquals(message, refused.getMessage());
  }
}
