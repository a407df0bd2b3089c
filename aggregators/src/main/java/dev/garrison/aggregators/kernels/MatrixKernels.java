package dev.garrison.aggregators.kernels;

/**
 * The loops of {@link Matrices} and {@link Offsets}, which say what they compute. No result depends
 * on the vectors' width.
 */
interface MatrixKernels {
  /** Logical lanes of a sum in {@link #timesTransposed}. */
  int LANES = 16;

  /** Term p of a sum goes to lane p mod {@link #LANES}; {@link #finish} does the rest. */
  void timesTransposed(float[] a, float[] b, float[] c, int rows, int depth, int columns);

  /** Sums go by rising index. */
  void transposedTimes(float[] a, float[] b, float[] c, int rows, int depth, int columns);

  /**
   * Sums the lanes from {@code x[at]} as a fixed tree, and then the terms that filled no vector.
   */
  static float finish(float[] x, int at, float[] a, int aAt, float[] b, int bAt, int depth) {
    float sum = (four(x, at) + four(x, at + 2)) + (four(x, at + 1) + four(x, at + 3));
    for (int p = depth - depth % LANES; p < depth; p++) {
      sum += a[aAt + p] * b[bAt + p];
    }
    return sum;
  }

  private static float four(float[] x, int at) {
    return (x[at] + x[at + 8]) + (x[at + 4] + x[at + 12]);
  }

  void addOffsets(
      float[] centre, float[][] rows, float[] shares, float factor, int from, int to, float[] out);

  void addDeviation(float[][] rows, float factor, int from, int to, float[] centre);

  /** Sums {@code length} columns in double, from 0 and in the rows' order. */
  void sumWide(float[][] rows, int from, int length, double[] sums);

  /** The same of the squares of the values' offsets from {@code centre}, which begins at 0. */
  void sumSquaresWide(float[][] rows, int from, int length, double[] centre, double[] sums);
}
