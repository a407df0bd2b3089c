package dev.garrison.attacks;

import dev.garrison.aggregators.kernels.RowGram;
import dev.garrison.aggregators.kernels.Vectors;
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

  private final RowGram gram = new RowGram();

  private final RowGram ofPart = new RowGram();

  /** Returns empty if a row or a coordinate is not finite. */
  Optional<float[][]> coordinates(float[][] rows) {
    gram.compute(rows);
    return factor(rows.length, gram::get);
  }

  /** The same for the rows without some of their columns, which {@code part} holds. */
  Optional<float[][]> coordinatesWithout(float[][] rows, float[][] part) {
    gram.compute(rows);
    ofPart.compute(part);
    return factor(rows.length, (i, j) -> gram.get(i, j) - ofPart.get(i, j));
  }

  private Optional<float[][]> factor(int k, ToDoubleBiFunction<Integer, Integer> products) {
    double[] left = new double[k];
    Arrays.setAll(left, i -> products.applyAsDouble(i, i));
    if (!Arrays.stream(left).allMatch(Double::isFinite)) {
      return Optional.empty();
    }
    double[][] factor = new double[k][k];
    float[][] coordinates = new float[k][k];
    for (int axis = 0, pivot; axis < k && (pivot = pivot(left)) >= 0; axis++) {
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
  private int pivot(double[] left) {
    int pivot = -1;
    double most = NEGLIGIBLE;
    for (int i = 0; i < left.length; i++) {
      if (left[i] > most * gram.get(i, i)) {
        most = left[i] / gram.get(i, i);
        pivot = i;
      }
    }
    return pivot;
  }
}
