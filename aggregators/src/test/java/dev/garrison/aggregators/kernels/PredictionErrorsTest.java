package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PredictionErrorsTest {
  @Test
  void agreesWithAPlainSumAndKeepsTheRows() {
    for (int d : new int[] {5_003, 0, 1, 1_024}) {
      float[][] rows = {LongRows.NORMAL.row(1, d), LongRows.RISING.row(2, d)};
      float[][] last = {LongRows.NORMAL.row(3, d), LongRows.SIGNS.row(4, d)};
      float[] change = LongRows.NORMAL.row(5, d);
      double[] expected = {error(rows[0], last[0], change), error(rows[1], last[1], change)};
      // The errors are up to 2e5, where a double has steps of 3e-11
      assertArrayEquals(
          expected, PredictionErrors.measureAndKeep(rows, last, change), 1e-9, "d " + d);
      assertArrayEquals(rows, last);
    }
  }

  @Test
  void doesNotOverflow() {
    float most = Float.MAX_VALUE;
    assertEquals(
        3.0 * most,
        PredictionErrors.measureAndKeep(
            new float[][] {{most}}, new float[][] {{-most}}, new float[] {-most})[0]);
  }

  @Test
  void aHugeRowThatIsRepeatedStillMissesTheChange() {
    assertEquals(
        1,
        PredictionErrors.measureAndKeep(
            new float[][] {{1e20f}}, new float[][] {{1e20f}}, new float[] {1})[0]);
  }

  private static double error(float[] row, float[] last, float[] change) {
    return Math.sqrt(
        IntStream.range(0, row.length)
            .mapToDouble(c -> Math.pow((double) row[c] - last[c] - change[c], 2))
            .sum());
  }
}
