package dev.garrison.aggregators.kernels;

/**
 * Products of small row-major matrices, in the calling thread. The order of each sum is fixed, so
 * it has the same bits on every machine. A matrix begins at its array's first element, and what
 * lies behind it is not touched. C's array is not that of A or B.
 */
public final class Matrices {
  private Matrices() {}

  /** C ← A·Bᵀ, where A is rows × depth, and B is columns × depth. */
  public static void timesTransposed(
      float[] a, float[] b, float[] c, int rows, int depth, int columns) {
    Vectors.productsFor((long) rows * depth * columns)
        .timesTransposed(a, b, c, rows, depth, columns);
  }

  /** C ← Aᵀ·B, where A is depth × rows, and B is depth × columns. */
  public static void transposedTimes(
      float[] a, float[] b, float[] c, int rows, int depth, int columns) {
    Vectors.productsFor((long) rows * depth * columns)
        .transposedTimes(a, b, c, rows, depth, columns);
  }
}
