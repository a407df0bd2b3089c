package dev.garrison.aggregators.kernels;

/**
 * Distances of n finite rows to a centre, piece by piece, where a piece's columns lie anywhere.
 *
 * <p>Formula: Σ_p ‖x_i − z‖ over the columns of piece p, in double, in the order of the columns.
 * The rows are read once from front to back, and are not modified. One call at a time, itself
 * parallel over pairs of rows. Memory: d integers, kept.
 */
public final class PieceDistances {
  /** With more pieces, the sums of two rows leave the caches. */
  public static final int MAXIMUM_PIECES = 4096;

  private int[] pieceOf = {};

  /**
   * Returns the sum for each row.
   *
   * @param order every column once; a piece is {@code length} of them in a row
   * @param length at least 1; the last piece may be shorter
   */
  public double[] sums(float[][] rows, float[] centre, int[] order, int length) {
    if (pieceOf.length != order.length) {
      pieceOf = new int[order.length];
    }
    ColumnBlocks.forEach(
        order.length,
        length,
        (from, to, piece) -> {
          for (int k = from; k < to; k++) {
            pieceOf[order[k]] = piece;
          }
        });
    int pieces = ColumnBlocks.count(order.length, length);
    double[] sums = new double[rows.length];
    ColumnBlocks.forEach(
        rows.length,
        2,
        (from, to, block) -> {
          double[] squared = new double[2 * pieces];
          add(rows[from], rows[to - 1], centre, pieceOf, squared);
          for (int i = from; i < to; i++) {
            for (int piece = 0; piece < pieces; piece++) {
              sums[i] += Math.sqrt(squared[2 * piece + i - from]);
            }
          }
        });
    return sums;
  }

  private static void add(float[] a, float[] b, float[] centre, int[] pieceOf, double[] squared) {
    for (int c = 0; c < pieceOf.length; c++) {
      int at = 2 * pieceOf[c];
      double middle = centre[c];
      double offA = a[c] - middle;
      double offB = b[c] - middle;
      squared[at] += offA * offA;
      squared[at + 1] += offB * offB;
    }
  }
}
