package dev.garrison.aggregators.kernels;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Squared norms of n rows of length d, and which rows are finite, in one pass.
 *
 * <p>Formula: ‖x_i‖² = Σ_c x_ic², float within segments of {@value Segments#LENGTH} columns, double
 * beyond, in the order of the columns; all in double where float overflows, and for rows so small
 * that squares underflow. A row that is not finite has norm NaN.
 *
 * <p>Rows are not modified. Any thread; a call is parallel over blocks of columns. Cost: 2·n·d
 * operations, one reading of n·d floats.
 */
public final class RowNorms {
  /** Squared norms below this may have lost terms that underflowed to a share that shows. */
  private static final double TINY = 1e-25;

  private RowNorms() {}

  /** Returns ‖x‖; NaN if the row is not finite. */
  public static double of(float[] row) {
    return Math.sqrt(squared(row)[0]);
  }

  /** Returns ‖x_i‖ of each row; NaN if it is not finite. */
  public static double[] of(float[][] rows) {
    return Arrays.stream(squared(rows)).map(Math::sqrt).toArray();
  }

  /** Returns ‖x_i‖² of rows of equal length; NaN if a row is not finite. */
  public static double[] squared(float[]... rows) {
    double[] squared = BlockSums.ofSquares(rows, RowNorms::squaredNorm);
    int[] tiny = IntStream.range(0, rows.length).filter(i -> squared[i] < TINY).toArray();
    if (tiny.length > 0) {
      float[][] again = IntStream.of(tiny).mapToObj(i -> rows[i]).toArray(float[][]::new);
      double[] exact =
          BlockSums.ofSquares(again, (row, from, to) -> Vectors.dot(row, row, from, to));
      for (int k = 0; k < tiny.length; k++) {
        squared[tiny[k]] = exact[k];
      }
    }
    return squared;
  }

  private static double squaredNorm(float[] row, int from, int to) {
    float[] scratch = Segments.scratch();
    double sum = 0;
    for (int start = from, length; start < to; start += length) {
      length = Segments.length(start, to);
      float part = Segments.squaredNorm(row, start, length, scratch);
      sum += Float.isFinite(part) ? part : Vectors.dot(row, row, start, start + length);
    }
    return sum;
  }
}
