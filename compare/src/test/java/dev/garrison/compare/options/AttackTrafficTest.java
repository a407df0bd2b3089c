package dev.garrison.compare.options;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Lists;
import dev.garrison.runner.scenarios.DeviceRuns;
import dev.garrison.runner.scenarios.Stepper;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the vectors that cross between a device and the heap under each standard attack. */
class AttackTrafficTest {
  /** Colluders upload their fixed patterns at the first step in which they have a goal. */
  private static final int FIRST_STEPS = 2;

  private static final int STEPS = 2;

  private static final List<String> DEFENCES =
      List.of(
          "--pre-aggregators clipping winsorize --aggregator caf --worker-momentum 0.9",
          "--aggregator anchored",
          "--aggregator tempered",
          "--aggregator multi-krum",
          "--aggregator bulyan",
          "--pre-aggregators nnm --aggregator median",
          "--pre-aggregators nnm --aggregator trimmed-mean");

  static List<String> attacks() {
    return StandardAttacks.NAMES;
  }

  static List<Arguments> otherDefences() {
    return Lists.cartesianProduct(DEFENCES.subList(1, DEFENCES.size()), attacks()).stream()
        .map(pair -> Arguments.of(pair.toArray()))
        .toList();
  }

  private static long crossings(String defence, String attack, int workers, int liars) {
    // A late attack then acts at every step, and has its patterns before the counting begins
    String timed = StandardAttacks.timed(Stepper.REGISTRY, attack, () -> 1);
    String options =
        "--dataset digits --model mlp,hidden:2 --batch-size 8 --lr 0.1 %s --attack %s --nb-workers %d --f %d --nb-real-byz-workers %d"
            .formatted(
                defence, StandardAttacks.strongest(Stepper.REGISTRY, timed), workers, liars, liars);
    try (Stepper run = DeviceRuns.in(DeviceRuns.DEVICE, () -> new Stepper(options))) {
      return DeviceRuns.crossings(run.start().advance(FIRST_STEPS), STEPS);
    }
  }

  @Tag("gate")
  @ParameterizedTest
  @MethodSource("attacks")
  void theRecommendedDefenceMovesNoMoreVectorsForMoreWorkers(String attack) {
    assertLevel(DEFENCES.getFirst(), attack);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("otherDefences")
  void norDoesAnother(String defence, String attack) {
    assertLevel(defence, attack);
  }

  @Tag("gate")
  @ParameterizedTest
  @ValueSource(strings = {"ascent,first:99", "late-ascent,period:99", "blind-inversion,first:99"})
  void liarsWhoWaitLeaveTheRowsWhereTheyLie(String attack) {
    assertEquals(
        crossings(DEFENCES.getFirst(), "little,z:0", 7, 1),
        crossings(DEFENCES.getFirst(), attack, 11, 2));
  }

  private static void assertLevel(String defence, String attack) {
    assertEquals(crossings(defence, attack, 7, 1), crossings(defence, attack, 11, 2));
  }
}
