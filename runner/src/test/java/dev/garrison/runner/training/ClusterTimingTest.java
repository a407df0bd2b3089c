package dev.garrison.runner.training;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.WaitTimes;
import dev.garrison.runner.trainers.PhaseTimes;
import org.junit.jupiter.api.Test;

class ClusterTimingTest {
  private static final long MS = 1_000_000;

  private final ClusterTiming timing = new ClusterTiming();
  private int proposals = 2;
  private WaitTimes waits = WaitTimes.NONE;

  /** Adds a step that also has 4 ms each of stragglers and combining, and 2 ms of other work. */
  private void step(long computing, long moving) {
    waits = waits.plus(new WaitTimes(computing * MS, moving * MS, 4 * MS));
    long waited = (computing + moving + 4) * MS;
    timing.add(
        proposals,
        new PhaseTimes(waited, 0, 3 * MS, MS, 0, waited + 6 * MS),
        new TrafficCounts(2_000_000, 500_000, 0),
        waits);
  }

  @Test
  void splitsTheStepsAfterTheFirstAndNamesTheCodecIfMovingDominates() {
    step(5000, 100);
    step(10, 170);
    step(10, 190);
    assertEquals(
        """
        timing, a step of 200.0 ms: computing 5%, moving 90%, combining 2%, stragglers 2%, other 1%; \
        on average 80.0 Mbit/s out and 20.0 Mbit/s in; \
        moving dominates, so try a --codec that sends fewer bytes
        """,
        timing.text());
  }

  @Test
  void givesNoAdviceIfComputingDominates() {
    step(70, 20);
    assertTrue(timing.text().contains("computing 70%, moving 20%"), timing.text());
    assertFalse(timing.text().contains("--codec"), timing.text());
  }

  @Test
  void givesNoAdviceIfSmallProposalsSpendTheTimeOnTheirWay() {
    proposals = 200;
    step(10, 170);
    assertTrue(timing.text().contains("moving 89%"), timing.text());
    assertFalse(timing.text().contains("--codec"), timing.text());
  }

  @Test
  void saysNothingWithoutNodes() {
    assertEquals("", timing.text());
  }
}
