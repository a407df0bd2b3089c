package dev.garrison.experiments.calibration;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PriorShiftTest {
  /** Only doubles' rounding. */
  private static final double EXACT = 1e-12;

  private static double odds(double[] shift) {
    return Math.exp(shift[1] - shift[0]);
  }

  @Test
  void honestWorkersGiveThePooledOdds() {
    assertEquals(
        50.0 / 250,
        odds(PriorShift.of(List.of(new int[] {90, 10}, new int[] {160, 40}), 0, false)),
        EXACT);
  }

  @ParameterizedTest
  @CsvSource({"0, 2147483647", "2147483647, 0", "2147483647, 2147483647", "0, 1", "0, 0", "0, 100"})
  void aLiarCannotLeaveTheHonestRange(int healthy, int ill) {
    List<int[]> counts = List.of(new int[] {95, 5}, new int[] {93, 7}, new int[] {healthy, ill});
    for (boolean uniform : List.of(false, true)) {
      double odds = odds(PriorShift.of(counts, 1, uniform));
      assertTrue(odds > 5.0 / 95 - EXACT && odds < 7.0 / 93 + EXACT, "odds " + odds);
    }
  }

  @Test
  void workersWithOneClassEachHaveBalancedNothing() {
    List<int[]> counts = List.of(new int[] {9, 0}, new int[] {9, 0}, new int[] {0, 9});
    assertArrayEquals(new double[2], PriorShift.of(counts, 0, false), EXACT);
  }

  @Test
  void aClassOfAtMostFWorkersIsLeftAsTrained() {
    List<int[]> counts = List.of(new int[] {9, 3, 0}, new int[] {9, 3, 0}, new int[] {9, 3, 5});
    assertEquals(0, PriorShift.of(counts, 1, true)[2]);
  }

  @Test
  void aSampleMayLackAClass() {
    assertEquals(0.01, odds(PriorShift.ofSample(new int[] {99, 0})), EXACT);
  }
}
