package dev.garrison.aggregators.kernels;

import java.util.Arrays;

/**
 * Sums over all columns, in parallel, with the same bits for any number of threads. A thread's
 * later calls allocate nothing that grows with the number of columns.
 */
final class BlockSums {
  private static final double[] EMPTY = {};

  /** The calling thread's table of the blocks' sums; empty while a call is using it. */
  private static final ThreadLocal<double[]> IDLE = ThreadLocal.withInitial(() -> EMPTY);

  private BlockSums() {}

  /** The terms of one block. Called by several threads at a time. */
  @FunctionalInterface
  interface Part {
    /** Adds the terms of the columns [from, to) to sums that begin at zero, from index at on. */
    void add(int from, int to, double[] sums, int at);
  }

  /** A row's sum of squares over the columns [from, to). Called by several threads at a time. */
  @FunctionalInterface
  interface Squares {
    double of(float[] row, int from, int to);
  }

  /** Returns so many sums over d columns. Their parts are added in the order of the blocks. */
  static double[] of(int count, int d, int columns, Part part) {
    int size = Math.multiplyExact(ColumnBlocks.count(d, columns), count);
    double[] parts = IDLE.get().length < size ? new double[size] : IDLE.get();
    IDLE.set(EMPTY);
    Arrays.fill(parts, 0, size, 0);
    ColumnBlocks.forEach(d, columns, (from, to, block) -> part.add(from, to, parts, block * count));
    double[] sums = new double[count];
    for (int at = 0; at < size; at += count) {
      for (int k = 0; k < count; k++) {
        sums[k] += parts[at + k];
      }
    }
    IDLE.set(parts);
    return sums;
  }

  /**
   * Returns a sum of squares for each row; NaN if the row is not finite. Rows that are one array
   * are read once.
   */
  static double[] ofSquares(float[][] rows, Squares squares) {
    return ofSquares(rows, (from, to, block) -> {}, squares);
  }

  /** The same, where the thread that takes a block first prepares it. */
  static double[] ofSquares(float[][] rows, ColumnBlocks.Body prepare, Squares squares) {
    int[] first = SharedArrays.firstOfEach(rows);
    Part part =
        (from, to, sums, at) -> {
          prepare.accept(from, to, from / ColumnBlocks.COLUMNS);
          for (int i = 0; i < rows.length; i++) {
            sums[at + i] = first[i] == i ? squares.of(rows[i], from, to) : sums[at + first[i]];
          }
        };
    double[] totals = of(rows.length, rows[0].length, ColumnBlocks.COLUMNS, part);
    // Squares of floats cannot overflow a double, so an infinite sum is an infinite entry
    Arrays.setAll(totals, i -> Double.isInfinite(totals[i]) ? Double.NaN : totals[i]);
    return totals;
  }
}
