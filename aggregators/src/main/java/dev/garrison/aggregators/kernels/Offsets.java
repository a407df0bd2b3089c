package dev.garrison.aggregators.kernels;

/**
 * Sums over the offsets of rows from a centre. They are in float, in the rows' order, and read each
 * row once. Any thread.
 */
public final class Offsets {
  private Offsets() {}

  /**
   * out ← centre + factor · Σ shares_i (rows_i − centre) in the columns [from, to). The output is
   * none of the inputs.
   */
  public static void add(
      float[] centre, float[][] rows, float[] shares, float factor, int from, int to, float[] out) {
    Vectors.kernels().matrices().addOffsets(centre, rows, shares, factor, from, to, out);
  }

  /** centre ← centre + factor · √Σ (rows_i − centre)² in each column. */
  public static void addDeviation(float[][] rows, float factor, float[] centre) {
    Vectors.kernels().matrices().addDeviation(rows, factor, 0, centre.length, centre);
  }
}
