package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RowGramTest {
  private final RowGram gram = new RowGram();

  @Test
  void areInnerProductsAboutTheCentre() {
    for (int d : new int[] {1, 3, 255, 257, 4096, 9001}) {
      SplittableRandom random = new SplittableRandom(d);
      float[][] rows = new float[5][d];
      for (int i = 0; i < 5; i++) {
        // The last row is a million times as long
        double scale = i == 4 ? 1e6 : 1;
        for (int c = 0; c < d; c++) {
          rows[i][c] = (float) (scale * (2 * random.nextDouble() - 1));
        }
      }
      for (float[] centre : new float[][] {rows[2], null}) {
        gram.compute(rows, centre);
        for (int i = 0; i < 5; i++) {
          for (int j = 0; j < 5; j++) {
            double expected = 0;
            for (int c = 0; c < d; c++) {
              double origin = centre == null ? 0 : centre[c];
              expected += (rows[i][c] - origin) * (rows[j][c] - origin);
            }
            // d additions in double of terms up to the product of the lengths
            double terms = 4.0 * d * (i == 4 ? 1e6 : 1) * (j == 4 ? 1e6 : 1);
            assertEquals(expected, gram.get(i, j), terms * d * 0x1p-53, "seed " + d);
            assertEquals(gram.get(j, i), gram.get(i, j));
          }
        }
      }
    }
  }

  @Test
  void doNotOverflow() {
    float[] max = new float[300];
    Arrays.fill(max, Float.MAX_VALUE);
    float[] min = new float[300];
    Arrays.fill(min, -Float.MAX_VALUE);
    gram.compute(new float[][] {max, min}, max);
    assertEquals(0, gram.get(0, 0));
    assertEquals(0, gram.get(0, 1));
    double expected = 300 * Math.pow(2.0 * Float.MAX_VALUE, 2);
    assertEquals(expected, gram.get(1, 1), 300 * 0x1p-53 * expected);
  }

  /**
   * With a centre they are multiplied two by two, without one four by four where the machine can.
   */
  @Test
  void aCentreOfZerosChangesNoBit() {
    for (int n = 1; n <= 9; n++) {
      float[][] rows = spread(n, 4096 + 531);
      RowGram about = new RowGram();
      about.compute(rows, new float[rows[0].length]);
      gram.compute(rows);
      for (int pair = 0; pair < n * n; pair++) {
        assertEquals(about.get(pair / n, pair % n), gram.get(pair / n, pair % n), "seed " + n);
      }
    }
  }

  @Test
  void aRowThatIsNotFiniteSpoilsOnlyItsOwnProducts() {
    float[][] rows = spread(8, 700);
    rows[1][699] = Float.NEGATIVE_INFINITY;
    rows[7][0] = Float.NaN;
    // The last row stays in the scratch when fewer come
    for (int n : new int[] {8, 6}) {
      gram.compute(Arrays.copyOf(rows, n));
      for (int i = 0; i < n; i++) {
        for (int j = 0; j < n; j++) {
          assertEquals(i % 6 != 1 && j % 6 != 1, Double.isFinite(gram.get(i, j)), i + " " + j);
        }
      }
    }
  }

  /** From subnormal to huge; the seed is n. */
  private static float[][] spread(int n, int d) {
    SplittableRandom random = new SplittableRandom(n);
    float[][] rows = new float[n][d];
    for (int i = 0; i < n; i++) {
      for (int c = 0; c < d; c++) {
        rows[i][c] =
            (float) Math.scalb(random.nextDouble() - 0.5, i * 31 - 135 + random.nextInt(9));
      }
    }
    return rows;
  }
}
