package dev.garrison.aggregators.kernels;

/**
 * Sums over a segment by fused multiply-adds, in plain Java. Term k goes to lane k mod {@link
 * #LANES}.
 */
final class FusedSums {
  static final int LANES = 16;

  /** Without the instruction, {@link Math#fma} computes with decimals, a hundred times slower. */
  static final boolean IN_HARDWARE = KernelChoice.fusesMultiplyAdd();

  private FusedSums() {}

  static float product(float[] a, float[] b, int from, int length, float[] scratch) {
    for (int lane = 0; lane < LANES; lane += 4) {
      float s0 = 0;
      float s1 = 0;
      float s2 = 0;
      float s3 = 0;
      for (int k = from + lane; k < from + length; k += LANES) {
        s0 = fma(a[k], b[k], s0);
        s1 = fma(a[k + 1], b[k + 1], s1);
        s2 = fma(a[k + 2], b[k + 2], s2);
        s3 = fma(a[k + 3], b[k + 3], s3);
      }
      scratch[lane] = s0;
      scratch[lane + 1] = s1;
      scratch[lane + 2] = s2;
      scratch[lane + 3] = s3;
    }
    return fold(scratch, 0);
  }

  static float squaredDistance(float[] a, float[] b, int from, int length, float[] scratch) {
    for (int lane = 0; lane < LANES; lane += 4) {
      float s0 = 0;
      float s1 = 0;
      float s2 = 0;
      float s3 = 0;
      for (int k = from + lane; k < from + length; k += LANES) {
        s0 = addSquare(a[k] - b[k], s0);
        s1 = addSquare(a[k + 1] - b[k + 1], s1);
        s2 = addSquare(a[k + 2] - b[k + 2], s2);
        s3 = addSquare(a[k + 3] - b[k + 3], s3);
      }
      scratch[lane] = s0;
      scratch[lane + 1] = s1;
      scratch[lane + 2] = s2;
      scratch[lane + 3] = s3;
    }
    return fold(scratch, 0);
  }

  /** Sums the lanes as a fixed tree. */
  static float fold(float[] x, int at) {
    return (four(x, at) + four(x, at + 4)) + (four(x, at + 8) + four(x, at + 12));
  }

  private static float four(float[] x, int at) {
    return (x[at] + x[at + 1]) + (x[at + 2] + x[at + 3]);
  }

  private static float addSquare(float x, float sum) {
    return fma(x, x, sum);
  }

  private static float fma(float a, float b, float c) {
    return IN_HARDWARE ? Math.fma(a, b, c) : emulated(a, b, c);
  }

  /**
   * The product is exact in double. An inexact sum is made odd, so that rounding twice does no
   * harm.
   */
  static float emulated(float a, float b, float c) {
    double product = (double) a * b;
    double sum = product + c;
    // Only a sum that ends in zeros can lie halfway between two floats
    if ((Double.doubleToRawLongBits(sum) & 0xfff_ffff) != 0) {
      return (float) sum;
    }
    double added = sum - product;
    double lost = (product - (sum - added)) + (c - added);
    return (float) (lost > 0 ? Math.nextUp(sum) : lost < 0 ? Math.nextDown(sum) : sum);
  }
}
