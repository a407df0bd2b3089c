package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.MixingTiles.PART;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkedSumsTest {
  private static final int D = ColumnBlocks.COLUMNS + 2 * PART + 7;
  private static final int SEED = 20261226;

  private static final int MANY = 128;

  private final SplittableRandom random = new SplittableRandom(SEED);

  private float[][] rows(int n) {
    float[][] rows = new float[n][D];
    for (float[] row : rows) {
      for (int c = 0; c < D; c++) {
        row[c] = (float) Math.scalb(random.nextDouble() - 0.5, random.nextInt(20));
      }
    }
    return rows;
  }

  private float[][][] groups(float[][] rows, int count, double share) {
    float[][][] groups = new float[count][][];
    Arrays.setAll(
        groups,
        g ->
            Arrays.stream(rows).filter(row -> random.nextDouble() < share).toArray(float[][]::new));
    return groups;
  }

  private static float[] meanInChunks(float[][] rows, float[][] group, int from) {
    float[] means = new float[PART];
    for (int c = 0; c < PART; c++) {
      float sum = -0f;
      for (int first = 0, found = 0; first < rows.length; first += Chunks.ROWS) {
        float chunk = -0f;
        for (int i = first; i < Math.min(rows.length, first + Chunks.ROWS); i++) {
          if (found < group.length && rows[i] == group[found]) {
            chunk += group[found++][from + c];
          }
        }
        sum += chunk;
      }
      means[c] = sum / group.length;
    }
    return means;
  }

  private static void assertMeans(float[][] rows, float[][][] groups) {
    boolean chunked = Chunks.of(rows, groups).isPresent();
    float[][] mixed = new float[groups.length][D];
    new MixingTiles().means(rows, groups, mixed);
    float[][] shifted = new float[groups.length][PART];
    new MixingTiles().new Mixing(rows, groups).means(PART, PART, shifted, 0);
    for (int g = 0; g < groups.length; g++) {
      float[] expected = new float[D];
      RowMeans.mean(groups[g], expected);
      for (int from = 0; chunked && from + PART <= D; from += PART) {
        float[] part = meanInChunks(rows, groups[g], from);
        if (Vectors.allFinite(part)) {
          System.arraycopy(part, 0, expected, from, PART);
        }
      }
      assertArrayEquals(expected, mixed[g], "seed " + SEED + ", group " + g);
      assertArrayEquals(Arrays.copyOfRange(expected, PART, 2 * PART), shifted[g]);
    }
  }

  @ParameterizedTest
  @CsvSource({"40, 40", "63, 129", "64, 1", "192, 130", "193, 131", "400, 128"})
  @Tag("gate")
  void givesTheBitsOfEachMeanByItself(int n, int count) {
    float[][] rows = rows(n);
    rows[n - 3] = rows[2];
    rows[7] = rows[2];
    float[][][] groups = groups(rows, count, 0.8);
    assertEquals(n >= 64, Chunks.of(rows, groups).isPresent());
    assertMeans(rows, groups);
  }

  @Test
  void keepsTheSignOfZeroBesideRowsOfOtherGroups() {
    float[][] rows = rows(70);
    for (int i = 1; i < rows.length; i++) {
      rows[i][PART + 511] = -0f;
    }
    rows[0][PART + 511] = 1;
    assertMeans(rows, groups(rows, MANY, 0.7));
  }

  @Test
  void overflowsAndNonFiniteValuesStayInTheirGroups() {
    float[][] rows = rows(70);
    rows[3][5] = Float.NaN;
    rows[4][PART + 5] = Float.POSITIVE_INFINITY;
    rows[5][2 * PART] = Float.MAX_VALUE;
    rows[6][2 * PART] = Float.MAX_VALUE;
    assertMeans(rows, groups(rows, MANY, 0.7));
  }

  @Test
  void takesSmallGroupsButNoGroupsInAnotherOrder() {
    float[][] rows = rows(100);
    assertMeans(rows, groups(rows, MANY, 0.2));
    float[][][] groups = groups(rows, MANY, 0.8);
    groups[9] = new float[][] {rows[0], rows[2], rows[1]};
    assertTrue(Chunks.of(rows, groups).isEmpty());
    assertMeans(rows, groups);
  }

  @ParameterizedTest
  @ValueSource(floats = {Float.MIN_VALUE, -1e-40f, -0f})
  @Tag("gate")
  void tinyValuesAreSummedAlike(float value) {
    float[][] rows = rows(70);
    rows[9][2 * PART - 1] = value;
    float[][][] groups = groups(rows, MANY, 0.7);
    assertMeans(rows, groups);
  }
}
