package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CentreDistancesTest {

  private static float[][] random(long seed, int n, int d) {
    SplittableRandom random = new SplittableRandom(seed);
    float[][] rows = new float[n][d];
    for (float[] row : rows) {
      for (int c = 0; c < d; c++) {
        row[c] = (float) (2 * random.nextDouble() - 1);
      }
    }
    return rows;
  }

  private static double inDouble(float[] a, float[] b) {
    double sum = 0;
    for (int c = 0; c < a.length; c++) {
      sum += Math.pow((double) a[c] - b[c], 2);
    }
    return sum;
  }

  @Test
  void areDistancesToAVector() {
    for (int d : new int[] {1, 31, 32, 33, 2048, 4097, 10_000}) {
      float[][] rows = random(d, 5, d);
      float[] centre = random(d + 1, 1, d)[0];
      double[] squared = CentreDistances.squared(rows, centre);
      for (int i = 0; i < 5; i++) {
        double expected = inDouble(rows[i], centre);
        // 64 additions in each of 32 lanes, then five more
        assertEquals(expected, squared[i], 72 * 0x1p-24 * expected, "seed " + d);
      }
    }
  }

  @Test
  void areDistancesToWhatASorterMakesOfTheRows() {
    ColumnSorter greatest =
        new ColumnSorter(
            (sorted, f, out, at) -> sorted.mean(sorted.count() - 1, sorted.count(), out, at));
    for (int d : new int[] {1, 33, 5000, 9001}) {
      float[][] rows = random(d, 6, d);
      float[] centre = rows[0].clone();
      for (float[] row : rows) {
        for (int c = 0; c < d; c++) {
          centre[c] = Math.max(centre[c], row[c]);
        }
      }
      double[] toVector = CentreDistances.squared(rows, centre);
      double[] squared = CentreDistances.squared(rows, greatest);
      for (int i = 0; i < 6; i++) {
        assertEquals(toVector[i], squared[i], "seed " + d);
      }
    }
  }

  @Test
  void doNotOverflow() {
    float[] max = new float[5000];
    Arrays.fill(max, Float.MAX_VALUE);
    float[] min = new float[5000];
    Arrays.fill(min, -Float.MAX_VALUE);
    double[] squared = CentreDistances.squared(new float[][] {max, min}, max);
    assertEquals(0, squared[0]);
    double expected = 5000 * Math.pow(2.0 * Float.MAX_VALUE, 2);
    // 5000 additions in double
    assertEquals(expected, squared[1], 5000 * 0x1p-53 * expected);
  }

  @Test
  void ofRowsThatAreNotFiniteAreNan() {
    float[][] rows = new float[4][5000];
    rows[0][4999] = Float.NEGATIVE_INFINITY;
    rows[1][0] = Float.NaN;
    rows[2][7] = 2;
    double[] squared = CentreDistances.squared(rows, rows[3]);
    assertEquals(Double.NaN, squared[0]);
    assertEquals(Double.NaN, squared[1]);
    assertEquals(4, squared[2]);
    squared = CentreDistances.squared(Arrays.copyOfRange(rows, 2, 4), rows[3]);
    assertEquals(4, squared[0]);
  }
}
