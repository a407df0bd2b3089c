package dev.garrison.aggregators.redundancy;

import dev.garrison.aggregators.kernels.DoubleRows;

/**
 * The columns of a small matrix as an orthogonal basis Q and a triangle R, by the Gram-Schmidt
 * process, done twice. Immutable.
 */
final class OrthogonalColumns {
  /** A column with less of it left depends on those before. */
  private static final double NOTHING = 1e-13;

  private final double[][] basis;
  private final double[][] triangle;

  /**
   * @param columns at least one, of equal length; not modified
   */
  OrthogonalColumns(double[][] columns) {
    this.basis = new double[columns.length][];
    this.triangle = new double[columns.length][columns.length];
    for (int j = 0; j < columns.length; j++) {
      double[] rest = columns[j].clone();
      for (int round = 0; round < 2; round++) {
        for (int i = 0; i < j; i++) {
          double part = product(basis[i], rest);
          triangle[i][j] += part;
          DoubleRows.add(-part, basis[i], rest, 0);
        }
      }
      double length = length(rest);
      boolean independent = length > NOTHING * length(columns[j]);
      triangle[j][j] = independent ? length : 0;
      for (int k = 0; k < rest.length; k++) {
        rest[k] = independent ? rest[k] / length : 0;
      }
      basis[j] = rest;
    }
  }

  /** Length of the part of a vector that no sum of columns gives. */
  double residual(double[] vector) {
    double[] rest = vector.clone();
    for (double[] one : basis) {
      DoubleRows.add(-product(one, rest), one, rest, 0);
    }
    return length(rest);
  }

  /** The weights of the columns whose sum is nearest to a vector. */
  double[] solve(double[] vector) {
    double[] weights = new double[basis.length];
    for (int j = basis.length - 1; j >= 0; j--) {
      double value = product(basis[j], vector);
      for (int k = j + 1; k < basis.length; k++) {
        value -= triangle[j][k] * weights[k];
      }
      weights[j] = triangle[j][j] == 0 ? 0 : value / triangle[j][j];
    }
    return weights;
  }

  /** The shortest vector whose product with the first column is 1, and 0 with the others. */
  double[] firstOnly() {
    double[] ofBasis = new double[basis.length];
    double[] vector = new double[basis[0].length];
    for (int j = 0; j < basis.length; j++) {
      double value = j == 0 ? 1 : 0;
      for (int i = 0; i < j; i++) {
        value -= triangle[i][j] * ofBasis[i];
      }
      ofBasis[j] = triangle[j][j] == 0 ? 0 : value / triangle[j][j];
      DoubleRows.add(ofBasis[j], basis[j], vector, 0);
    }
    return vector;
  }

  static double length(double... vector) {
    return Math.sqrt(product(vector, vector));
  }

  private static double product(double[] a, double... b) {
    double sum = 0;
    for (int k = 0; k < a.length; k++) {
      sum += a[k] * b[k];
    }
    return sum;
  }
}
