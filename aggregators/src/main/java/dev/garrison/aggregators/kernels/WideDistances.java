package dev.garrison.aggregators.kernels;

/**
 * Squared distances of some pairs of finite rows, in double, where those in float overflow.
 *
 * <p>Formula: D_ij² = Σ_c (x_ic − x_jc)². The square of a difference of floats is at most 4.7e77,
 * so a sum over any number of columns is finite.
 *
 * <p>Rows are not modified. Any thread; a call is parallel over blocks of columns. Cost for p
 * pairs: 3·d·p operations in double, one reading of n·d floats.
 */
final class WideDistances {
  /** Columns that all rows of doubles share the second-level cache with. */
  private static final int STRIP = 256;

  private WideDistances() {}

  /**
   * Returns the squared distance of each pair.
   *
   * @param first rows of the pairs
   * @param second their partners, in the same order
   */
  static double[] squared(float[][] rows, int[] first, int[] second, int pairsWithCopies) {
    int d = rows[0].length;
    int columns = ColumnBlocks.columnsFor(d, pairsWithCopies);
    return BlockSums.of(
        first.length,
        d,
        columns,
        (from, to, sums, at) -> block(rows, first, second, from, to, sums, at));
  }

  private static void block(
      float[][] rows, int[] first, int[] second, int from, int to, double[] sums, int at) {
    Kernels kernels = Vectors.kernels();
    double[] scratch = new double[Kernels.WIDE_LANES];
    double[][] strip = new double[rows.length][];
    for (int i : first) {
      strip[i] = new double[STRIP];
    }
    for (int j : second) {
      strip[j] = new double[STRIP];
    }
    for (int start = from; start < to; start += STRIP) {
      int length = Math.min(STRIP, to - start);
      for (int i = 0; i < rows.length; i++) {
        if (strip[i] != null) {
          RowGram.widen(rows[i], start, length, strip[i]);
        }
      }
      for (int k = 0; k < first.length; k++) {
        sums[at + k] +=
            kernels.squaredDistance(
                strip[first[k]], strip[second[k]], RowGram.padded(length), scratch);
      }
    }
  }
}
