package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class RowNormsTest {

  private double squaredNorm(float value, int d) {
    float[] row = new float[d];
    Arrays.fill(row, value);
    double[] squared = RowNorms.squared(new float[][] {new float[d], row});
    assertEquals(0, squared[0]);
    return squared[1];
  }

  @Test
  void areSumsOfSquares() {
    for (int d : new int[] {1, 31, 33, 2080, 4096, 10_000}) {
      assertEquals(9.0 * d, squaredNorm(3, d), "exact in float, d=" + d);
    }
  }

  @Test
  void neitherOverflowNorUnderflow() {
    for (float value : new float[] {Float.MAX_VALUE, 1e25f, 1e-25f, Float.MIN_VALUE}) {
      double expected = 5000.0 * value * value;
      // 5000 additions in double
      assertEquals(expected, squaredNorm(value, 5000), 5000 * 0x1p-53 * expected);
    }
  }

  @Test
  void ofRowsThatAreNotFiniteAreNan() {
    float[][] rows = new float[3][5000];
    rows[0][4999] = Float.NEGATIVE_INFINITY;
    rows[1][0] = Float.NaN;
    rows[2][7] = 2;
    double[] squared = RowNorms.squared(rows);
    assertEquals(Double.NaN, squared[0]);
    assertEquals(Double.NaN, squared[1]);
    assertEquals(4, squared[2]);
  }
}
