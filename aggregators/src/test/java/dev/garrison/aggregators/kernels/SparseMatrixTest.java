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
    for (int features = 1024; features <= 1041; features++) {
      int examples = 1 + random.nextInt(9);
      int classes = 1 + random.nextInt(5);
      SparseMatrix sparse = new SparseMatrix(examples, features);
      for (double density : new double[] {0.05, 0, 0.002}) {
        float[] matrix = draw(random, examples * features, density);
        float[] weights = draw(random, classes * features, 1);
        float[] expected = new float[examples * classes];
        float[] actual = draw(random, expected.length, 1);
        assertTrue(sparse.load(matrix));
        Matrices.timesTransposed(matrix, weights, expected, examples, features, classes);
        sparse.timesTransposed(weights, actual, classes);
        assertArrayEquals(expected, actual);

        float[] slopes = draw(random, examples * classes, 1);
        float[] gradient = new float[weights.length];
        Matrices.transposedTimes(slopes, matrix, gradient, classes, examples, features);
        sparse.leftTimesTransposed(slopes, weights, classes);
        assertArrayEquals(gradient, weights);
      }
    }
  }

  @Test
  void aFullMatrixIsDeclined() {
    assertFalse(new SparseMatrix(4, 2000).load(draw(new Random(1), 8000, 0.5)));
  }
}
