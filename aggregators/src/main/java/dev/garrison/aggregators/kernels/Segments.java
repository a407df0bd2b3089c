package dev.garrison.aggregators.kernels;

import java.util.Arrays;

/**
 * The stretches of columns within which sums run in float; beyond them they run in double. Where
 * they begin depends on the columns alone: full segments, one of the whole lanes that are left, one
 * of fewer elements than lanes.
 */
final class Segments {
  /**
   * Long enough to hide the cost of a call, short enough for four rows in the first-level cache.
   */
  static final int LENGTH = 2048;

  private static final Kernels SCALAR = new ScalarKernels();
  private static final float[] ZEROS = new float[LENGTH];

  private static final ThreadLocal<float[]> SCRATCH =
      ThreadLocal.withInitial(() -> new float[Kernels.SCRATCH]);

  private Segments() {}

  /** Length of the segment that begins at {@code from} when columns end at {@code to}. */
  static int length(int from, int to) {
    int rest = to - from;
    return rest < Kernels.LANES ? rest : Math.min(LENGTH, rest - rest % Kernels.LANES);
  }

  /** The calling thread's scratch for sums. The next kernel may overwrite it. */
  static float[] scratch() {
    return SCRATCH.get();
  }

  /** Squared distance over one segment, in float. */
  static float squaredDistance(float[] a, float[] b, int from, int length, float[] scratch) {
    return squaredDistance(a, from, b, from, length, scratch);
  }

  /** Squared distance over one segment that begins at different places of a and b, in float. */
  static float squaredDistance(
      float[] a, int aFrom, float[] b, int bFrom, int length, float[] scratch) {
    return length < Kernels.LANES
        ? shortSquaredDistance(a, aFrom, b, bFrom, length, scratch)
        : Vectors.kernelsForColumns(length).squaredDistance(a, aFrom, b, bFrom, length, scratch);
  }

  /** Sum of squares over one segment, in float. */
  static float squaredNorm(float[] a, int from, int length, float[] scratch) {
    return squaredDistance(a, from, ZEROS, 0, length, scratch);
  }

  private static float shortSquaredDistance(
      float[] a, int aFrom, float[] b, int bFrom, int length, float[] scratch) {
    Arrays.fill(scratch, 0, Kernels.LANES, 0);
    for (int k = 0; k < length; k++) {
      float difference = a[aFrom + k] - b[bFrom + k];
      scratch[k] = difference * difference;
    }
    return Kernels.fold(scratch, 0);
  }

  /** As {@link Kernels#clampAndProject}, over one segment. */
  static float clampAndProject(
      float[] x,
      float[] direction,
      int from,
      float[] low,
      float[] high,
      int boundsFrom,
      float[] out,
      int length) {
    Kernels kernels = length < Kernels.LANES ? SCALAR : Vectors.kernels();
    return kernels.clampAndProject(
        x, direction, from, low, high, boundsFrom, out, length, scratch());
  }
}
