package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PairwiseDistancesTest {
  private final PairwiseDistances distances = new PairwiseDistances();

  private static float[][] rows(long seed, int n, int d) {
    SplittableRandom random = new SplittableRandom(seed);
    float[][] rows = new float[n][d];
    for (float[] row : rows) {
      for (int c = 0; c < d; c++) {
        row[c] = (float) (random.nextDouble() - 0.5);
      }
    }
    return rows;
  }

  @Test
  void areThoseOfEachPairForEveryShape() {
    for (int n = 1; n <= 9; n++) {
      for (int d : new int[] {1, 31, 32, 33, 2048, 2085, 4096, 9000}) {
        float[][] rows = rows(n, n, d);
        distances.compute(rows);
        for (int i = 0; i < n; i++) {
          assertTrue(distances.isFinite(i));
          for (int j = 0; j < n; j++) {
            // Sums of segments are grouped by block here and not there
            double expected = Vectors.squaredDistance(rows[i], rows[j]);
            assertEquals(
                expected, distances.squared(i, j), 0x1p-50 * expected, "n=" + n + ", d=" + d);
            assertEquals(distances.squared(i, j), distances.squared(j, i));
          }
        }
      }
    }
  }

  @Test
  void findTheRowsThatAreNotFinite() {
    for (int n = 1; n <= 5; n++) {
      for (int column : new int[] {0, 31, 5000, 8191, 8192, 8999}) {
        for (float bad : new float[] {Float.NaN, Float.NEGATIVE_INFINITY}) {
          float[][] rows = rows(n, n, 9000);
          rows[n / 2][column] = bad;
          distances.compute(rows);
          for (int i = 0; i < n; i++) {
            assertEquals(i != n / 2, distances.isFinite(i), "row " + i + ", column " + column);
          }
        }
      }
    }
  }

  @Test
  void areMeasuredInDoubleWhereFloatOverflows() {
    for (int d : new int[] {1, 255, 256, 257, 5000}) {
      float[][] rows = rows(d, 6, d);
      for (float[] row : Arrays.asList(rows).subList(1, 6)) {
        for (int c = 0; c < d; c++) {
          row[c] *= 0x1p70f;
        }
      }
      rows[3][d / 2] = Float.MAX_VALUE;
      rows[4][d / 2] = -Float.MAX_VALUE;
      distances.compute(rows);
      for (int i = 0; i < 6; i++) {
        assertTrue(distances.isFinite(i));
        for (int j = 0; j < i; j++) {
          double expected = 0;
          for (int c = 0; c < d; c++) {
            expected += Math.pow((double) rows[i][c] - rows[j][c], 2);
          }
          String where = "d=%d, rows %d and %d".formatted(d, i, j);
          // 5000 additions in another order
          assertEquals(expected, distances.squared(i, j), 1e-13 * expected, where);
          assertEquals(distances.squared(i, j), distances.squared(j, i));
        }
      }
    }
  }

  @Test
  void inFloatFiniteRowsAreInfinitelyFarApartRatherThanNan() {
    float[][] rows = rows(1, 3, 5000);
    rows[0][4000] = Float.MAX_VALUE;
    rows[1][10] = -1e30f;
    rows[1][4000] = -Float.MAX_VALUE;
    distances.computeInFloat(rows);
    for (int i = 0; i < 3; i++) {
      assertTrue(distances.isFinite(i));
      for (int j = 0; j < i; j++) {
        assertEquals(Double.POSITIVE_INFINITY, distances.squared(i, j));
      }
    }
  }

  @Test
  void nothingOfAnEarlierCallRemains() {
    float[][] rows = rows(2, 4, 9000);
    rows[1][1] = Float.NaN;
    distances.compute(rows);
    assertFalse(distances.isFinite(1));
    float[][] others = rows(3, 4, 100);
    distances.compute(others);
    assertTrue(distances.isFinite(1));
    assertEquals(Vectors.squaredDistance(others[1], others[3]), distances.squared(1, 3), 1e-12);
  }

  @ParameterizedTest
  @ValueSource(ints = {23, 24, 25, 26, 49, 75})
  void everyPairIsMeasuredOnceAcrossTiles(int count) {
    float[][] rows = new float[count][64];
    for (int i = 0; i < count; i++) {
      Arrays.fill(rows[i], (float) i);
    }
    PairwiseDistances all = new PairwiseDistances();
    all.compute(rows);
    for (int i = 0; i < count; i++) {
      for (int j = 0; j < count; j++) {
        assertEquals(64.0 * (i - j) * (i - j), all.squared(i, j));
      }
    }
  }

  @Test
  void sharedArraysAndChangedColumnsGiveTheBitsOfAFreshCall() {
    float[][] rows = rows(4, 7, 9000);
    rows[5] = rows[1];
    for (int column : new int[] {0, 4095, 4096, 8999}) {
      Object occasion = new Object();
      for (float value : new float[] {1, 2, 1e30f, 3, 4}) {
        rows[1][column] = value;
        distances.compute(rows, occasion, rows[1], column, column + 1);
        PairwiseDistances fresh = new PairwiseDistances();
        fresh.compute(Arrays.stream(rows).map(float[]::clone).toArray(float[][]::new));
        for (int k = 0; k < 49; k++) {
          assertEquals(fresh.squared(k / 7, k % 7), distances.squared(k / 7, k % 7));
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(floats = {1, 1e30f, Float.NaN})
  void reusedDistancesHaveTheSameBits(float odd) {
    SplittableRandom random = new SplittableRandom(3);
    float[][] all = new float[6][9001];
    for (float[] row : all) {
      for (int k = 0; k < row.length; k++) {
        row[k] = (float) random.nextGaussian();
      }
    }
    all[1][5000] = odd;
    PairwiseDistances known = new PairwiseDistances();
    known.computeInFloat(Arrays.copyOf(all, 5));
    float[][] some = {all[4], all[5], all[1], all[5], all[0]};
    PairwiseDistances fresh = new PairwiseDistances();
    fresh.compute(some);
    PairwiseDistances reusing = new PairwiseDistances();
    reusing.reuse(Optional.of(known));
    reusing.compute(some);
    for (int i = 0; i < some.length; i++) {
      assertEquals(fresh.isFinite(i), reusing.isFinite(i));
      for (int j = 0; j < some.length; j++) {
        assertEquals(fresh.squared(i, j), reusing.squared(i, j), "seed 3");
      }
    }
    // A change that breaks the promise shows whether the rows are read
    all[0][0] += 100;
    reusing.compute(some);
    assertEquals(odd == 1, fresh.squared(0, 4) == reusing.squared(0, 4));
  }

  /** Under one formula, a pair's bits do not depend on its place among the rows. */
  @ParameterizedTest
  @ValueSource(ints = {103, 40, 41, 42, 49})
  @Tag("gate")
  void manyRowsGiveTheBitsOfTwo(int n) {
    float[][] rows = rows(n, n, 4096 + 2048 + 96 + 5);
    rows[5][4200] = Float.NaN;
    rows[n - 1][17] = n % 2 == 0 ? Float.NEGATIVE_INFINITY : 1e30f;
    PairwiseDistances two = new PairwiseDistances();
    // The size of a group chooses between differences and inner products
    for (int size : new int[] {2, n}) {
      distances.computeForGroups(rows, size);
      for (int i = 0; i < n; i++) {
        for (int j = 0; j < i; j++) {
          two.computeForGroups(new float[][] {rows[j], rows[i]}, size);
          if (two.isFinite(0) && two.isFinite(1)) {
            assertEquals(two.squared(0, 1), distances.squared(j, i), "groups of " + size);
          }
        }
      }
    }
  }

  /** Many rows are measured by inner products, and two rows are not. */
  @ParameterizedTest
  @ValueSource(ints = {103, 31, 40, 41, 42, 49})
  void manyRowsGiveTheDistancesOfTwo(int n) {
    float[][] rows = rows(n, n, 4096 + 2048 + 96 + 5);
    rows[5][4200] = Float.NaN;
    rows[n - 1][17] = n % 2 == 0 ? Float.NEGATIVE_INFINITY : 1e30f;
    distances.compute(rows);
    PairwiseDistances two = new PairwiseDistances();
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < i; j++) {
        two.compute(new float[][] {rows[j], rows[i]});
        assertEquals(two.isFinite(1), distances.isFinite(i), "seed " + n + ", row " + i);
        if (two.isFinite(0) && two.isFinite(1)) {
          // Distances that overflow a float are summed in blocks that depend on their number
          double tolerance = two.squared(0, 1) > Float.MAX_VALUE ? 1e47 : 0;
          if (tolerance == 0 && n >= ProductDistances.MINIMUM_ROWS) {
            // A few roundings of a float on either side
            tolerance = 0x1p-21 * two.squared(0, 1);
          }
          assertEquals(two.squared(0, 1), distances.squared(j, i), tolerance, "seed " + n);
        }
      }
    }
  }

  @Test
  void aChangingRowMayBeginAsTheCopyOfAnother() {
    float[][] rows = rows(5, 3, 9000);
    rows[0][7] = 0;
    rows[2] = rows[0].clone();
    Object occasion = new Object();
    for (int value = 0; value < 3; value++) {
      rows[2][7] = value;
      distances.compute(rows, occasion, rows[2], 7, 8);
      assertEquals(value * value, distances.squared(0, 2));
    }
  }

  @Test
  void copiesOfARowThatIsNotFiniteAreNotFinite() {
    float[] row = rows(6, 1, 9000)[0];
    row[8999] = Float.NaN;
    distances.compute(new float[][] {row, row.clone()});
    assertFalse(distances.isFinite(0) || distances.isFinite(1));
  }

  @Test
  void theDistancesOfACopyAreReusedToo() {
    float[][] rows = rows(7, 4, 9000);
    rows[3] = rows[0].clone();
    PairwiseDistances known = new PairwiseDistances();
    known.computeInFloat(rows);
    // A change that breaks the promise shows whether the row is read
    rows[3][0] += 100;
    distances.reuse(Optional.of(known));
    distances.compute(rows);
    assertEquals(known.squared(0, 1), distances.squared(3, 1));
  }
}
