package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;

class SparseMatrixTest {
  private static float[] draw(Random random, int length, double density) {
    float[] values = new float[length];
    for (int k = 0; k < length; k++) {
      if (random.nextDouble() < density) {
        values[k] =
            Math.scalb(
                (float) random.nextGaussian(), random.nextInt(10) == 0 ? -160 : random.nextInt(20));
      }
    }
    return values;
  }

  @Test
  void productsHaveTheBitsOfTheDenseKernels() {
    Random random = new Random(1);
    for (int width = 1024; width <= 1041; width++) {
      int rows = 1 + random.nextInt(9);
      int columns = 1 + random.nextInt(5);
      SparseMatrix sparse = new SparseMatrix(rows, width);
      for (double density : new double[] {0.05, 0, 0.002}) {
        float[] matrix = draw(random, rows * width, density);
        float[] weights = draw(random, columns * width, 1);
        float[] expected = new float[rows * columns];
        float[] actual = draw(random, expected.length, 1);
        assertTrue(sparse.load(matrix));
        Matrices.timesTransposed(matrix, weights, expected, rows, width, columns);
        sparse.timesTransposed(weights, actual, columns);
        assertArrayEquals(expected, actual);

        float[] slopes = draw(random, rows * columns, 1);
        float[] gradient = new float[weights.length];
        Matrices.transposedTimes(slopes, matrix, gradient, columns, rows, width);
        sparse.leftTimesTransposed(slopes, weights, columns);
        assertArrayEquals(gradient, weights);
      }
    }
  }

  @Test
  void aFullMatrixIsDeclined() {
    assertFalse(new SparseMatrix(4, 2000).load(draw(new Random(1), 8000, 0.5)));
  }
}
