package dev.garrison.cluster.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PaceAccountTest {
  private final PaceAccount pace = new PaceAccount(member -> "site " + member);

  private void addSteps(int steps, long... millis) {
    Map<Integer, Long> waits = new HashMap<>();
    for (int member = 0; member < millis.length; member++) {
      waits.put(member, millis[member] * 1_000_000);
    }
    for (int step = 0; step < steps; step++) {
      pace.addStep(waits);
    }
  }

  @Test
  void namesTheMemberForWhichStepsWait() {
    addSteps(41, 10, 1610, 10, 12);
    assertEquals(
        Optional.of(
            "site 1 sets the pace: it added 64.0 s to the run's 40 steps, for which the faster half needed 0.4 s"),
        pace.describe());
    pace.forget(1);
    assertEquals(Optional.empty(), pace.describe());
  }

  @Test
  void slowMembersDoNotHideEachOther() {
    addSteps(3, 100, 100, 6000, 6001);
    assertEquals(List.of(3, 2), pace.paceSetters());
  }

  @Test
  void aSlowStartAndASmallLagSetNoPace() {
    addSteps(1, 10, 10, 60_000);
    addSteps(10, 10, 10, 100);
    assertEquals(List.of(), pace.paceSetters());
    addSteps(100, 1000, 1000, 1900);
    assertEquals(List.of(), pace.paceSetters());
  }
}
