package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.space.Row;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class RowSpanTest {
  private final RowSpan span = new RowSpan();

  private static double product(float[] a, float[] b) {
    double sum = 0;
    for (int c = 0; c < a.length; c++) {
      sum += (double) a[c] * b[c];
    }
    return sum;
  }

  @Test
  void aCaseByHand() {
    // The second row is 5 along the first and 2 across it; the third is twice the first
    assertArrayEquals(
        new float[][] {{5, 0, 0}, {5, 2, 0}, {10, 0, 0}},
        span.coordinates(Row.ofEach(new float[][] {{3, 4, 0, 0}, {3, 4, 0, 2}, {6, 8, 0, 0}}))
            .orElseThrow());
  }

  @Test
  void keepsInnerProductsOfRowsOfAnyLengthAndRank() {
    for (int seed = 0; seed < 200; seed++) {
      // Fewer columns than rows, or more
      float[][] rows = Defences.honest(seed, 12, 1 + seed % 20 * (seed % 3 == 0 ? 300 : 1));
      for (int c = 0; c < rows[0].length; c++) {
        rows[1][c] *= 1e30f;
        rows[2][c] *= 1e-25f;
        rows[3][c] = 0;
        rows[4][c] = rows[0][c];
        rows[5][c] = rows[6][c] + rows[7][c];
        rows[8][c] = rows[9][c] + 1e-6f * rows[8][c];
      }
      float[][] small = span.coordinates(Row.ofEach(rows)).orElseThrow();
      for (int i = 0; i < rows.length; i++) {
        for (int j = 0; j <= i; j++) {
          double norms = Math.sqrt(product(rows[i], rows[i]) * product(rows[j], rows[j]));
          // Each of the two rows is rounded to float, which moves it by up to 6e-8 of its norm
          assertEquals(
              product(rows[i], rows[j]), product(small[i], small[j]), 2e-7 * norms, "seed " + seed);
        }
      }
      assertArrayEquals(small[0], small[4], "seed " + seed);
    }
  }

  @Test
  void hasNoneForWhatIsNotFinite() {
    assertTrue(span.coordinates(Row.ofEach(new float[][] {{1, 2}, {Float.NaN, 0}})).isEmpty());
    assertTrue(
        span.coordinates(Row.ofEach(new float[][] {{1, 2}, {Float.NEGATIVE_INFINITY, 0}}))
            .isEmpty());
    float[] overflowing = new float[4];
    Arrays.fill(overflowing, Float.MAX_VALUE);
    assertTrue(span.coordinates(Row.ofEach(new float[][] {overflowing})).isEmpty());
  }

  @Test
  void leavesOutTheColumnsOfAPart() {
    float[][] rows = {{3, 7, 4}, {0, 5, 0}, {-4, 1, 3}};
    float[][] rest =
        new RowSpan().coordinatesWithout(rows, new float[][] {{7}, {5}, {1}}).orElseThrow();
    assertArrayEquals(new float[][] {{0, 5, 0}, {0, 0, 0}, {5, 0, 0}}, rest);
  }
}
