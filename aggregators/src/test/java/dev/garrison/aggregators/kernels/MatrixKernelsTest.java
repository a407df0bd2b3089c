package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MatrixKernelsTest {
  private final SplittableRandom random = new SplittableRandom(5);
  private final List<MatrixKernels> both =
      List.of(new ScalarMatrixKernels(), Vectors.kernels().matrices());

  private float[] drawn(int length) {
    float[] values = new float[length];
    for (int k = 0; k < length; k++) {
      values[k] = (float) random.nextGaussian();
    }
    return values;
  }

  @Test
  void multipliesByHand() {
    float[] b = {5, 6, 7, 8};
    float[] c = new float[4];
    Matrices.timesTransposed(new float[] {1, 2, 3, 4}, b, c, 2, 2, 2);
    assertArrayEquals(new float[] {17, 23, 39, 53}, c);
    Matrices.transposedTimes(new float[] {1, 2, 3, 4}, b, c, 2, 2, 2);
    assertArrayEquals(new float[] {26, 30, 38, 44}, c);
  }

  @ParameterizedTest
  @CsvSource({"1, 7", "2, 16", "5, 35", "11, 48", "32, 7", "33, 17", "100, 3"})
  void productsHaveTheSameBitsWithVectorsAndWithout(int columns, int depth) {
    for (int rows = 1; rows < 13; rows++) {
      float[] a = drawn(rows * depth);
      float[] b = drawn(depth * columns);
      float[] one = drawn(rows * columns + 1);
      float[] two = one.clone();
      both.get(0).timesTransposed(a, b, one, rows, depth, columns);
      both.get(1).timesTransposed(a, b, two, rows, depth, columns);
      assertArrayEquals(one, two, "seed 5, rows " + rows);
      both.get(0).transposedTimes(a, b, one, rows, depth, columns);
      both.get(1).transposedTimes(a, b, two, rows, depth, columns);
      assertArrayEquals(one, two, "seed 5, rows " + rows);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 16, 24, 203})
  void wideSumsDoNotOverflow(int length) {
    float[][] rows = {drawn(length + 1), drawn(length + 1)};
    rows[0][1] = Float.MAX_VALUE;
    rows[1][1] = Float.MAX_VALUE;
    double[] expected = new double[length];
    Arrays.setAll(expected, k -> (double) rows[0][k + 1] + rows[1][k + 1]);
    for (MatrixKernels kernels : both) {
      double[] sums = new double[length];
      Arrays.fill(sums, 7);
      kernels.sumWide(rows, 1, length, sums);
      assertArrayEquals(expected, sums, "seed 5");
      kernels.sumSquaresWide(rows, 1, length, expected, sums);
      for (int k = 0; k < length; k++) {
        double a = rows[0][k + 1] - expected[k];
        double b = rows[1][k + 1] - expected[k];
        assertEquals(a * a + b * b, sums[k], "seed 5");
      }
    }
  }

  /** Sizes far apart, so that another order of the rows would round in another way. */
  @ParameterizedTest
  @CsvSource({"3, 64, 0", "4, 64, 0", "4, 64, 3", "7, 67, 40", "9, 200, 8"})
  void wideSumsFollowTheOrderOfTheRows(int n, int length, int beyond) {
    float[][] rows = new float[n][5 + length + beyond];
    double[] sums = new double[length];
    double[] squares = new double[length];
    for (float[] row : rows) {
      for (int k = 0; k < row.length; k++) {
        row[k] = Math.scalb((float) random.nextGaussian(), random.nextInt(60));
      }
      Arrays.setAll(sums, k -> sums[k] + row[5 + k]);
    }
    for (float[] row : rows) {
      Arrays.setAll(squares, k -> squares[k] + (row[5 + k] - sums[k]) * (row[5 + k] - sums[k]));
    }
    for (MatrixKernels kernels : both) {
      double[] found = new double[length];
      kernels.sumWide(rows, 5, length, found);
      assertArrayEquals(sums, found, "seed 5");
      kernels.sumSquaresWide(rows, 5, length, sums, found);
      assertArrayEquals(squares, found, "seed 5");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 16, 65, 203})
  void offsetsAreTheirFormulas(int length) {
    float[] x = drawn(length);
    float[][] rows = {drawn(length), drawn(length)};
    rows[1][length / 2] = Float.POSITIVE_INFINITY;
    for (MatrixKernels kernels : both) {
      float[] sum = x.clone();
      float[] deviated = x.clone();
      kernels.addOffsets(x, rows, new float[] {.3f, .2f}, -3, 1, length, sum);
      kernels.addDeviation(rows, .7f, 1, length, deviated);
      for (int k = 0; k < length; k++) {
        float a = k == 0 ? 0 : rows[0][k] - x[k];
        float b = k == 0 ? 0 : rows[1][k] - x[k];
        assertEquals(x[k] - 3 * (.3f * a + .2f * b), sum[k], "seed 5");
        assertEquals(x[k] + .7f * (float) Math.sqrt(a * a + b * b), deviated[k], "seed 5");
      }
    }
  }
}
