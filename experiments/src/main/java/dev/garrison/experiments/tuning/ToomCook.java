package dev.garrison.experiments.tuning;

import java.util.Arrays;

/**
 * The matrices of Winograd's minimal filtering for square tiles: y = Aᵀ[(G·g) ⊙ (Bᵀ·x)], where the
 * tile x, the filter g and the outputs y are flat. Lavin and Gray 2016, Fast Algorithms for
 * Convolutional Neural Networks.
 *
 * @param outputs side m of a tile's outputs
 * @param filter side r of the filter; m + r is at most 9
 */
record ToomCook(int outputs, int filter) {
  /**
   * Where the polynomials are evaluated, besides ∞. With ½ instead of 2, rounding errors are
   * smaller.
   */
  private static final double[] POINTS = {0, 1, -1, 0.5, -2, 2, -0.5};

  /** Side of a tile. */
  int side() {
    return outputs + filter - 1;
  }

  /** A: side² × m². */
  float[][] ofOutputs() {
    return squared(powers(outputs));
  }

  /** G: side² × r². */
  float[][] ofFilter() {
    double[][] matrix = powers(filter);
    for (int i = 0; i < side() - 1; i++) {
      for (int k = 0; k < side() - 1; k++) {
        for (int j = 0; k != i && j < filter; j++) {
          matrix[i][j] /= POINTS[i] - POINTS[k];
        }
      }
    }
    return squared(matrix);
  }

  /**
   * Bᵀ: side² × side². In one dimension, row i is the polynomial whose roots are the other points.
   */
  float[][] ofInputs() {
    double[][] matrix = new double[side()][side()];
    for (int i = 0; i < side(); i++) {
      matrix[i][0] = 1;
      for (int k = 0; k < side() - 1; k++) {
        if (k != i) {
          double[] before = matrix[i].clone();
          double root = POINTS[k];
          Arrays.setAll(matrix[i], j -> (j > 0 ? before[j - 1] : 0) - root * before[j]);
        }
      }
    }
    return squared(matrix);
  }

  private double[][] powers(int count) {
    double[][] matrix = new double[side()][count];
    for (int i = 0; i < side() - 1; i++) {
      double point = POINTS[i];
      Arrays.setAll(matrix[i], j -> StrictMath.pow(point, j));
    }
    matrix[side() - 1][count - 1] = 1;
    return matrix;
  }

  /** The Kronecker product with itself, which acts on both dimensions. */
  private static float[][] squared(double[][] matrix) {
    int rows = matrix.length;
    int columns = matrix[0].length;
    float[][] product = new float[rows * rows][columns * columns];
    for (int i = 0; i < product.length; i++) {
      for (int j = 0; j < product[i].length; j++) {
        product[i][j] = (float) (matrix[i / rows][j / columns] * matrix[i % rows][j % columns]);
      }
    }
    return product;
  }
}
