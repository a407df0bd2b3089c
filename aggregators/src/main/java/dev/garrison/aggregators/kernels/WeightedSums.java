package dev.garrison.aggregators.kernels;

import java.util.Arrays;

/**
 * Weighted sums of rows, coordinate by coordinate, in one pass.
 *
 * <p>Formula: Σ w_i x_ic, in float in the order of the rows. Where a weight is too small for a
 * normal float, and for a block in which the float sum overflows, in double. Rows of weight 0 are
 * not read. Stateless, any thread; parallel over blocks of columns; the rows are not modified.
 * Cost: 2·n·d operations, one reading of n·d floats.
 */
public final class WeightedSums {
  private WeightedSums() {}

  /**
   * The sum over all columns.
   *
   * @param weights as many as rows, finite; rows of weight 0 may hold anything
   * @param rows each as long as out; a non-finite value gives a non-finite sum
   * @param out not a row
   */
  public static void sum(double[] weights, float[][] rows, float[] out) {
    sum(weights, rows, 0, out.length, out);
  }

  /** The same over the columns [from, to). The others stay as they are. */
  public static void sum(double[] weights, float[][] rows, int from, int to, float[] out) {
    ColumnBlocks.Body body = byBlock(weights, rows, out);
    ColumnBlocks.forEach(
        to - from, (start, end, block) -> body.accept(from + start, from + end, block));
  }

  /** The work of {@link #sum} on one block of {@link ColumnBlocks#COLUMNS}. */
  static ColumnBlocks.Body byBlock(double[] weights, float[][] rows, float[] out) {
    int used = 0;
    boolean wide = false;
    for (double weight : weights) {
      used += weight == 0 ? 0 : 1;
      wide |= weight != 0 && Math.abs(weight) < Float.MIN_NORMAL;
    }
    float[][] chosen = new float[used][];
    double[] by = new double[used];
    int k = 0;
    for (int i = 0; i < weights.length; i++) {
      if (weights[i] != 0) {
        chosen[k] = rows[i];
        by[k++] = weights[i];
      }
    }
    boolean inDouble = wide;
    return (from, to, block) -> {
      if (!inDouble) {
        inFloat(by, chosen, from, to, out);
      }
      if (inDouble || !Vectors.kernelsForColumns(to - from).allFinite(out, from, to)) {
        inDouble(by, chosen, from, to, out);
      }
    };
  }

  private static void inFloat(double[] weights, float[][] rows, int from, int to, float[] out) {
    Arrays.fill(out, from, to, 0);
    int i = 0;
    for (; i + 4 <= rows.length; i += 4) {
      addFour(
          (float) weights[i],
          rows[i],
          (float) weights[i + 1],
          rows[i + 1],
          (float) weights[i + 2],
          rows[i + 2],
          (float) weights[i + 3],
          rows[i + 3],
          out,
          from,
          to);
    }
    for (; i < rows.length; i++) {
      Vectors.axpy((float) weights[i], rows[i], out, from, to);
    }
  }

  private static void addFour(
      float p,
      float[] a,
      float q,
      float[] b,
      float r,
      float[] c,
      float s,
      float[] e,
      float[] out,
      int from,
      int to) {
    for (int k = from; k < to; k++) {
      out[k] = out[k] + p * a[k] + q * b[k] + r * c[k] + s * e[k];
    }
  }

  private static void inDouble(double[] weights, float[][] rows, int from, int to, float[] out) {
    for (int k = from; k < to; k++) {
      double sum = 0;
      for (int i = 0; i < rows.length; i++) {
        sum += weights[i] * rows[i][k];
      }
      out[k] = (float) sum;
    }
  }
}
