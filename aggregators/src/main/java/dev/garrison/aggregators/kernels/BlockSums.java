package dev.garrison.aggregators.kernels;

import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;

/** Sums over all columns, in parallel, with the same bits for any number of threads. */
final class BlockSums {
  private BlockSums() {}

  /** The terms of one block. Called by several threads at a time. */
  @FunctionalInterface
  interface Part {
    /** Adds the terms of the columns [from, to) to sums that begin at zero. */
    void add(int from, int to, double[] sums);
  }

  /** Returns so many sums over d columns. Their parts are added in the order of the blocks. */
  static double[] of(int count, int d, int columns, Part part) {
    double[][] parts = new double[ColumnBlocks.count(d, columns)][];
    ColumnBlocks.forEach(
        d,
        columns,
        (from, to, block) -> {
          parts[block] = new double[count];
          part.add(from, to, parts[block]);
        });
    double[] sums = new double[count];
    for (double[] ofBlock : parts) {
      for (int k = 0; k < count; k++) {
        sums[k] += ofBlock[k];
      }
    }
    return sums;
  }

  /**
   * Returns a sum of squares for each row; NaN if the row is not finite. Rows that are one array
   * are read once.
   *
   * @param parts prepares the columns [from, to), and returns what a row's sum is there
   */
  static double[] ofSquares(
      float[][] rows, BiFunction<Integer, Integer, ToDoubleFunction<float[]>> parts) {
    int[] first = SharedArrays.firstOfEach(rows);
    double[] squares =
        of(
            rows.length,
            rows[0].length,
            ColumnBlocks.COLUMNS,
            (from, to, sums) -> {
              ToDoubleFunction<float[]> part = parts.apply(from, to);
              for (int i = 0; i < rows.length; i++) {
                sums[i] = first[i] == i ? part.applyAsDouble(rows[i]) : sums[first[i]];
              }
            });
    // Squares of floats cannot overflow a double, so an infinite sum is an infinite entry
    Arrays.setAll(squares, i -> Double.isInfinite(squares[i]) ? Double.NaN : squares[i]);
    return squares;
  }
}
