package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.space.Row;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class HonestMomentsTest {
  private static final MathContext EXACT = new MathContext(60);

  @Property(tries = 60, seed = "20261120")
  void agreesWithAnExactOracle(
      @ForAll @IntRange(min = 1, max = 12) int h,
      @ForAll @IntRange(min = 1, max = 40) int d,
      @ForAll long seed) {
    float[][] rows = rows(h, d, seed);
    float[] forged = combine(1.25, -0.5, rows);
    for (int j = 0; j < d; j++) {
      double expected = 1.25 * mean(rows, j) - 0.5 * deviation(rows, j);
      // One rounding to float, and double rounding errors far below it where terms cancel.
      double tolerance = Math.ulp((float) expected) + 1e-12 * largest(rows, j);
      assertEquals(expected, forged[j], tolerance, "coordinate " + j);
    }
  }

  @Test
  void reachesEveryColumnOfManyBlocks() {
    int d = 30_011;
    float[] first = new float[d];
    float[] second = new float[d];
    float[] expected = new float[d];
    for (int j = 0; j < d; j++) {
      first[j] = j - 1;
      second[j] = j + 1;
      expected[j] = j + 3;
    }
    assertArrayEquals(expected, combine(1, 3, first, second));
  }

  @Test
  void dividesByTheNumberOfRows() {
    // Mean 5; squared deviations 9, 1, 1, 1, 0, 0, 4, 16 of sum 32, over 8.
    float[][] rows = {{2}, {4}, {4}, {4}, {5}, {5}, {7}, {9}};
    assertArrayEquals(new float[] {2}, combine(0, 1, rows));
  }

  @Test
  void oneRowHasNoDeviation() {
    assertArrayEquals(new float[] {3, -4}, combine(1, 5, new float[] {3, -4}));
  }

  @Test
  void equalRowsHaveNoDeviation() {
    float[] row = {0.1f, 1e-30f, -3e38f};
    assertArrayEquals(new float[] {0, 0, 0}, combine(0, 1, row, row, row));
  }

  @Test
  void hugeHonestValuesDoNotOverflow() {
    float max = Float.MAX_VALUE;
    assertArrayEquals(new float[] {max, 0}, combine(1, 0, rowsOf(max, max), rowsOf(max, -max)));
    assertArrayEquals(new float[] {0, max}, combine(0, 1, rowsOf(max, max), rowsOf(max, -max)));
  }

  @Test
  void nonFiniteHonestValuesPropagateInTheirColumnOnly() {
    float inf = Float.POSITIVE_INFINITY;
    float[][] rows = {{Float.NaN, inf, inf, 1}, {1, 1, -inf, 3}};
    assertArrayEquals(new float[] {Float.NaN, -inf, Float.NaN, -2}, combine(-1, 0, rows));
    assertArrayEquals(new float[] {Float.NaN, Float.NaN, Float.NaN, 3}, combine(1, 1, rows));
  }

  @Test
  void canBeUsedForAnotherDimension() {
    float[][] wide = new float[1][5000];
    HonestMoments.combine(Proposals.of(new float[5000]), 1, 1, Row.ofEach(wide));
    float[][] narrow = new float[1][2];
    HonestMoments.combine(
        Proposals.of(new float[] {1, 5}, new float[] {3, 5}), 1, 1, Row.ofEach(narrow));
    assertArrayEquals(new float[] {3, 5}, narrow[0]);
  }

  private static float[] combine(double ofMean, double ofDeviation, float[]... rows) {
    float[][] forged = new float[2][rows[0].length];
    HonestMoments.combine(Proposals.of(rows), ofMean, ofDeviation, Row.ofEach(forged));
    assertArrayEquals(forged[0], forged[1]);
    return forged[0];
  }

  private static float[] rowsOf(float... values) {
    return values;
  }

  private static float[][] rows(int h, int d, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    float[][] rows = new float[h][d];
    for (float[] row : rows) {
      for (int j = 0; j < d; j++) {
        row[j] = (float) (random.nextGaussian() * Math.pow(10, random.nextInt(-6, 7)));
      }
    }
    return rows;
  }

  private static double mean(float[][] rows, int j) {
    return exactMean(rows, j).doubleValue();
  }

  private static BigDecimal exactMean(float[][] rows, int j) {
    BigDecimal sum = BigDecimal.ZERO;
    for (float[] row : rows) {
      sum = sum.add(new BigDecimal(row[j]));
    }
    return sum.divide(BigDecimal.valueOf(rows.length), EXACT);
  }

  private static double deviation(float[][] rows, int j) {
    BigDecimal mean = exactMean(rows, j);
    BigDecimal sum = BigDecimal.ZERO;
    for (float[] row : rows) {
      sum = sum.add(new BigDecimal(row[j]).subtract(mean).pow(2));
    }
    return sum.divide(BigDecimal.valueOf(rows.length), EXACT).sqrt(EXACT).doubleValue();
  }

  private static double largest(float[][] rows, int j) {
    double largest = 0;
    for (float[] row : rows) {
      largest = Math.max(largest, Math.abs(row[j]));
    }
    return largest;
  }
}
