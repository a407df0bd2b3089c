package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.MixingTiles.PART;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only machines with vectors of 256 bits or more use the matrix; on others these test the plan. */
class MemberMatrixTest {
  private static final int D = ColumnBlocks.COLUMNS + 2 * PART + 7;
  private static final int SEED = 20261226;

  /** Groups that are enough at every width. */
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

  private static void assertMeans(float[][] rows, float[][][] groups) {
    float[][] mixed = new float[groups.length][D];
    new MixingTiles().means(rows, groups, mixed);
    float[][] shifted = new float[groups.length][PART];
    new MixingTiles().new Mixing(rows, groups).means(PART, PART, shifted, 0);
    for (int g = 0; g < groups.length; g++) {
      float[] expected = new float[D];
      RowMeans.mean(groups[g], expected);
      assertArrayEquals(expected, mixed[g], "seed " + SEED + ", group " + g);
      assertArrayEquals(Arrays.copyOfRange(expected, PART, 2 * PART), shifted[g]);
    }
  }

  @ParameterizedTest
  @CsvSource({"40, 40", "50, 129", "192, 130", "193, 131", "400, 128"})
  void givesTheBitsOfEachMeanByItself(int n, int count) {
    float[][] rows = rows(n);
    rows[n - 3] = rows[2];
    rows[7] = rows[2];
    float[][][] groups = groups(rows, count, 0.8);
    boolean narrow =
        Vectors.implementation().equals("vector-256") && KernelChoice.fusesMultiplyAdd();
    assertEquals(
        Vectors.implementation().equals("vector-512") || (narrow && count >= MANY),
        MemberMatrix.of(rows, groups).isPresent());
    assertMeans(rows, groups);
  }

  @Test
  void keepsTheSignOfZeroBesideRowsOfOtherGroups() {
    float[][] rows = rows(50);
    for (int i = 1; i < rows.length; i++) {
      rows[i][PART + 511] = -0f;
    }
    rows[0][PART + 511] = 1;
    assertMeans(rows, groups(rows, MANY, 0.7));
  }

  @Test
  void overflowsAndNonFiniteValuesStayInTheirGroups() {
    float[][] rows = rows(50);
    rows[3][5] = Float.NaN;
    rows[4][PART + 5] = Float.POSITIVE_INFINITY;
    rows[5][2 * PART] = Float.MAX_VALUE;
    rows[6][2 * PART] = Float.MAX_VALUE;
    assertMeans(rows, groups(rows, MANY, 0.7));
  }

  @Test
  void refusesSmallGroupsAndGroupsInAnotherOrder() {
    float[][] rows = rows(100);
    assertTrue(MemberMatrix.of(rows, groups(rows, MANY, 0.2)).isEmpty());
    float[][][] groups = groups(rows, MANY, 0.8);
    groups[9] = new float[][] {rows[0], rows[2], rows[1]};
    assertTrue(MemberMatrix.of(rows, groups).isEmpty());
    assertMeans(rows, groups);
  }

  @ParameterizedTest
  @CsvSource({
    "1e-45, false",
    "-1e-40, false",
    "0x1.fffffep-101, false",
    "0x1p-100, true",
    "-0, true",
    "0, true"
  })
  void leavesColumnsWithTinyValuesToThePlan(float value, boolean fast) {
    float[][] rows = rows(50);
    rows[9][2 * PART - 1] = value;
    float[][][] groups = groups(rows, MANY, 0.7);
    MemberMatrix.of(rows, groups)
        .ifPresent(
            matrix -> {
              assertEquals(fast, matrix.isFast(PART));
              assertTrue(matrix.isFast(2 * PART));
            });
    assertMeans(rows, groups);
  }
}
