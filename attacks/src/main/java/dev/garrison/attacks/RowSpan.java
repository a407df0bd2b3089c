package dev.garrison.attacks;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Row;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.ToDoubleBiFunction;

/**
 * The coordinates of k rows of length d in an orthonormal basis of their span: k rows of length k
 * with the same inner products.
 *
 * <p>Formula: the rows of L in G = L·Lᵀ, where G holds the inner products in double. L comes from
 * Cholesky's method with pivoting. A row's error is about 1e-7 of its own norm, however long the
 * others are. Equal rows get equal coordinates.
 *
 * <p>One call at a time; the same bits for every number of threads. Cost: d·k² operations and one
 * reading of the rows, then k³.
 *
 * <p>Source: Higham 1990, Analysis of the Cholesky Decomposition of a Semi-definite Matrix.
 */
final class RowSpan {
  /** A share of a squared norm that rounding in G could have made. */
  private static final double NEGLIGIBLE = 1e-14;

  /** Returns empty if a row or a coordinate is not finite. */
  Optional<float[][]> coordinates(Row... rows) {
    double[][] gram = gram(rows);
    return factor(gram, (i, j) -> gram[i][j]);
  }

  /** The same for the rows without some of their columns, which {@code part} holds. */
  Optional<float[][]> coordinatesWithout(float[][] rows, float[][] part) {
    double[][] gram = gram(Row.ofEach(rows));
    double[][] ofPart = gram(Row.ofEach(part));
    return factor(gram, (i, j) -> gram[i][j] - ofPart[i][j]);
  }

  private static double[][] gram(Row[] rows) {
    return rows[0].space().products(rows, Optional.empty());
  }

  private static Optional<float[][]> factor(
      double[][] gram, ToDoubleBiFunction<Integer, Integer> products) {
    int k = gram.length;
    double[] left = new double[k];
    Arrays.setAll(left, i -> products.applyAsDouble(i, i));
    if (!Arrays.stream(left).allMatch(Double::isFinite)) {
      return Optional.empty();
    }
    double[][] factor = new double[k][k];
    float[][] coordinates = new float[k][k];
    for (int axis = 0, pivot; axis < k && (pivot = pivot(left, gram)) >= 0; axis++) {
      double length = Math.sqrt(left[pivot]);
      for (int i = 0; i < k; i++) {
        double product = products.applyAsDouble(i, pivot);
        for (int earlier = 0; earlier < axis; earlier++) {
          product -= factor[i][earlier] * factor[pivot][earlier];
        }
        factor[i][axis] = product / length;
        coordinates[i][axis] = (float) factor[i][axis];
        left[i] -= factor[i][axis] * factor[i][axis];
      }
    }
    return Arrays.stream(coordinates).allMatch(Vectors::allFinite)
        ? Optional.of(coordinates)
        : Optional.empty();
  }

  /** The row with the greatest share of its squared norm left, or −1 if none has any. */
  private static int pivot(double[] left, double[][] gram) {
    int pivot = -1;
    double most = NEGLIGIBLE;
    for (int i = 0; i < left.length; i++) {
      if (left[i] > most * gram[i][i]) {
        most = left[i] / gram[i][i];
        pivot = i;
      }
    }
    return pivot;
  }
}
