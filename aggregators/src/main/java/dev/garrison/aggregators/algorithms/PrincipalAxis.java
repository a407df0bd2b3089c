package dev.garrison.aggregators.algorithms;

import dev.garrison.aggregators.kernels.DoubleRows;
import java.util.Arrays;

/**
 * The direction in which weighted rows vary most about their mean. The weights sum to 1.
 *
 * @param variance the variance along the direction
 * @param projections each row's projection on the direction, about the mean, up to a common factor
 */
@SuppressWarnings("ArrayRecordComponent")
record PrincipalAxis(double variance, double[] projections) {

  /** Finds it by a full decomposition of the n×n matrix of inner products. */
  static PrincipalAxis byDecomposition(RowGeometry geometry, double[] weights) {
    int n = weights.length;
    double[][] centred = geometry.aboutMean(weights);
    double[][] matrix = new double[n][n];
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < n; j++) {
        matrix[i][j] = Math.sqrt(weights[i] * weights[j]) * centred[i][j];
      }
    }
    SymmetricEigen eigen = new SymmetricEigen(matrix);
    int top = eigen.greatest();
    double[] vector = eigen.vector(top);
    double[] projections = new double[n];
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < n; j++) {
        projections[i] += Math.sqrt(weights[j]) * vector[j] * centred[i][j];
      }
    }
    return new PrincipalAxis(eigen.value(top), projections);
  }

  /**
   * Finds it by the top eigenvector of that matrix.
   *
   * @param gram the rows' inner products about any point
   * @param scratch an n×n matrix to overwrite
   */
  static PrincipalAxis byInnerProducts(double[][] gram, double[] weights, double[][] scratch) {
    double[] roots = Arrays.stream(weights).map(Math::sqrt).toArray();
    double[] products = DoubleRows.combine(weights, gram);
    double[] offsets = minus(products, DoubleRows.dot(weights, products) / 2);
    for (int i = 0; i < gram.length; i++) {
      DoubleRows.shiftAndScale(gram[i], offsets[i], offsets, roots[i], roots, scratch[i]);
    }
    TopEigen eigen = new TopEigen(scratch);
    // Write the direction Σ √w_j·u_j·(x_j − μ) as a sum of the rows themselves
    double[] factors = eigen.vector();
    double sum = DoubleRows.dot(roots, factors);
    Arrays.setAll(factors, j -> roots[j] * factors[j] - sum * weights[j]);
    double[] projections = DoubleRows.combine(factors, gram);
    return new PrincipalAxis(
        eigen.value(), minus(projections, DoubleRows.dot(weights, projections)));
  }

  /** Finds it by the top eigenvector of the d×d covariance matrix. */
  static PrincipalAxis byCovariance(double[][] rows, double[] weights) {
    int n = rows.length;
    int d = rows[0].length;
    double[] mean = DoubleRows.combine(weights, rows);
    double[][] centred = new double[n][];
    double[][] weighted = new double[n][d];
    for (int i = 0; i < n; i++) {
      centred[i] = rows[i].clone();
      DoubleRows.add(-1, mean, centred[i], 0);
      DoubleRows.add(Math.sqrt(weights[i]), centred[i], weighted[i], 0);
    }
    double[][] covariance = new double[d][d];
    DoubleRows.addOuterProducts(1, weighted, 0, n, covariance, 0);
    for (int i = 0; i < d; i++) {
      for (int j = 0; j < i; j++) {
        covariance[i][j] = covariance[j][i];
      }
    }
    TopEigen eigen = new TopEigen(covariance);
    double[] direction = eigen.vector();
    return new PrincipalAxis(
        eigen.value(),
        Arrays.stream(centred).mapToDouble(row -> DoubleRows.dot(row, direction)).toArray());
  }

  private static double[] minus(double[] values, double offset) {
    return Arrays.stream(values).map(value -> value - offset).toArray();
  }
}
