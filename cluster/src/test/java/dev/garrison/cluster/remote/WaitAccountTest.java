package dev.garrison.cluster.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.cluster.WaitTimes;
import dev.garrison.cluster.remote.ResponseTimer.Split;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WaitAccountTest {
  private final WaitAccount account = new WaitAccount();

  private WaitTimes step(long waited, long span, Split first, Split second, Split third) {
    WaitTimes before = account.sum();
    account.addStep(waited, span, Map.of(0, first, 1, second, 2, third));
    return account.sum().minus(before);
  }

  @Test
  void theTimeBetweenTheRequestsCountsAsMoving() {
    Split each = Split.of(60, 5);
    assertEquals(new WaitTimes(5, 115, 0), step(120, 60, each, each, each));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 500, Long.MAX_VALUE, Long.MIN_VALUE, -1})
  void aNodeThatLagsIsAStragglerWhateverItClaims(long claim) {
    Split honest = Split.of(100, 30);
    assertEquals(new WaitTimes(30, 70, 900), step(1000, 0, honest, Split.of(1000, claim), honest));
  }

  @Test
  void noClaimCountsForMoreThanTheMeasuredTime() {
    Split liar = Split.of(100, -1);
    assertEquals(new WaitTimes(100, 0, 0), step(100, 0, liar, liar, liar));
  }

  @Test
  void nodesThatAreLateInTurnAreMoving() {
    Split early = Split.of(100, 10);
    Split late = Split.of(300, 10);
    step(300, 0, late, early, early);
    assertEquals(new WaitTimes(10, 290, 0), step(300, 0, early, late, early));
  }

  @Test
  void aStepWithoutAnswersWaitedForStragglers() {
    account.addStep(50, 0, Map.of());
    assertEquals(new WaitTimes(0, 0, 50), account.sum());
  }

  @Test
  void anAsynchronousWaitIsSplitInProportion() {
    account.addAsynchronousStep(40, List.of(Split.of(100, 25), Split.of(100, 25), Split.of(9, -1)));
    assertEquals(new WaitTimes(10, 30, 0), account.sum());
  }
}
