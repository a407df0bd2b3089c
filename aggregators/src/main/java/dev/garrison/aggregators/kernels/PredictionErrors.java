package dev.garrison.aggregators.kernels;

import java.util.Arrays;

/**
 * How far n finite rows are from their last values plus one common change.
 *
 * <p>Formula: ‖(x_i − last_i) − change‖, in double. Any thread; a call is parallel over blocks of
 * columns. Cost: one reading of 2·n·d floats, and one writing of n·d.
 */
public final class PredictionErrors {
  /** Columns whose three vectors of doubles stay in the first-level cache. */
  private static final int STRIP = 1024;

  private static final ThreadLocal<double[][]> WIDE =
      ThreadLocal.withInitial(() -> new double[4][STRIP]);

  private PredictionErrors() {}

  /** Returns the errors, and copies each row over its last values. */
  public static double[] measureAndKeep(float[][] rows, float[][] last, float[] change) {
    double[] squared =
        BlockSums.of(
            rows.length,
            change.length,
            STRIP,
            (from, to, sums, at) -> strip(rows, last, change, from, to - from, sums, at));
    return Arrays.stream(squared).map(Math::sqrt).toArray();
  }

  private static void strip(
      float[][] rows, float[][] last, float[] change, int from, int length, double[] sums, int at) {
    double[][] wide = WIDE.get();
    double[] common = wide[0];
    double[] before = wide[1];
    double[] row = wide[2];
    RowGram.widen(change, from, length, common);
    for (int i = 0; i < rows.length; i++) {
      RowGram.widen(last[i], from, length, before);
      RowGram.widen(rows[i], from, length, row);
      // These two first, since a huge last value would swallow the change
      for (int k = 0; k < length; k++) {
        row[k] -= before[k];
      }
      sums[at + i] =
          Vectors.kernels().squaredDistance(row, common, RowGram.padded(length), wide[3]);
      System.arraycopy(rows[i], from, last[i], from, length);
    }
  }
}
