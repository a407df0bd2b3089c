package dev.garrison.aggregators.kernels;

import java.util.Objects;

/**
 * Arithmetic on {@code float} vectors and ranges of them, in the calling thread.
 *
 * <p>Checks its arguments and hands them to the implementation chosen for this JVM; all give the
 * same bits. Stateless, any thread. Errors: {@link IndexOutOfBoundsException} for a bad range,
 * {@link IllegalArgumentException} for vectors of unequal length.
 */
public final class Vectors {
  private static final int FEW_COLUMNS = 256;

  private Vectors() {}

  private static final class Holder {
    static final Kernels KERNELS = KernelChoice.choose();
    static final long TERMS = Long.getLong("garrison.scalar-terms", 0);
    static final TieredKernels TIERED = new TieredKernels(KERNELS, TERMS);

    // These loops take the longest to compile, and a rule would use up their terms in a few steps
    static final TieredKernels PRODUCTS = new TieredKernels(KERNELS, 12 * TERMS);
  }

  static MatrixKernels productsFor(long terms) {
    return Holder.PRODUCTS.nextGradually(terms).matrices();
  }

  /** For loops that every run has; the launcher says how many terms stay scalar. */
  static Kernels kernelsFor(long terms) {
    return Holder.TIERED.next(terms);
  }

  /** For a loop over so many columns: a tiny model's short run would never repay the compiling. */
  static Kernels kernelsForColumns(int length) {
    return length < FEW_COLUMNS ? kernelsFor(length) : kernels();
  }

  static Kernels kernels() {
    return Holder.KERNELS;
  }

  /**
   * What computes here: {@code vector-512}, {@code vector-256}, {@code vector-128}, {@code scalar}.
   */
  public static String implementation() {
    return Holder.KERNELS.name();
  }

  /** Whether no element of a is NaN or infinite. */
  public static boolean allFinite(float[] a) {
    return kernelsFor(a.length).allFinite(a, 0, a.length);
  }

  /** Whether no element of columns [from, to) is NaN or infinite. */
  public static boolean allFinite(float[] a, int from, int to) {
    Objects.checkFromToIndex(from, to, a.length);
    return kernelsFor(to - from).allFinite(a, from, to);
  }

  /**
   * ‖a − b‖²: segments in float, their sum in double. Finite vectors whose squared distance
   * overflows a float within a segment are +∞ apart.
   */
  public static double squaredDistance(float[] a, float[] b) {
    checkLengths(a, b);
    float[] scratch = Segments.scratch();
    double sum = 0;
    for (int from = 0, length; from < a.length; from += length) {
      length = Segments.length(from, a.length);
      sum += Segments.squaredDistance(a, b, from, length, scratch);
    }
    return sum;
  }

  /** The inner product over columns [from, to), summed in double from the first on. */
  public static double dot(float[] a, float[] b, int from, int to) {
    double sum = 0;
    for (int i = from; i < to; i++) {
      sum += (double) a[i] * b[i];
    }
    return sum;
  }

  /** Returns the vector itself if it has that length, and otherwise a new one of zeros. */
  public static float[] sized(float[] vector, int length) {
    return vector.length == length ? vector : new float[length];
  }

  /** y ← y + factor·x. */
  public static void axpy(float factor, float[] x, float[] y) {
    checkLengths(x, y);
    axpy(factor, x, y, 0, y.length);
  }

  /** y ← y + factor·x over columns [from, to). */
  public static void axpy(float factor, float[] x, float[] y, int from, int to) {
    Objects.checkFromToIndex(from, to, Math.min(x.length, y.length));
    for (int i = from; i < to; i++) {
      y[i] += factor * x[i];
    }
  }

  /** out ← factor·x over columns [from, to); out may be x. */
  public static void scale(float factor, float[] x, float[] out, int from, int to) {
    Objects.checkFromToIndex(from, to, Math.min(x.length, out.length));
    for (int i = from; i < to; i++) {
      out[i] = factor * x[i];
    }
  }

  /** Returns the work that writes factor·x for a block of columns. {@code out} may be x. */
  public static ColumnBlocks.Body scaling(double factor, float[] x, float[] out) {
    // A factor that is no normal float has lost digits: the product is made in double
    boolean wide = Math.abs(factor) < Float.MIN_NORMAL || Math.abs(factor) > Float.MAX_VALUE;
    return (from, to, block) -> {
      if (wide) {
        for (int k = from; k < to; k++) {
          out[k] = (float) (x[k] * factor);
        }
      } else {
        scale((float) factor, x, out, from, to);
      }
    };
  }

  /**
   * Sets both vectors to β·momentum + (1 − β)·update, with 0 for each magnitude below the floor.
   */
  public static void addToMomentum(float beta, float floor, float[] update, float[] momentum) {
    checkLengths(update, momentum);
    kernelsFor(update.length).addToMomentum(beta, floor, update, momentum, 0);
  }

  /**
   * out ← share·a + (1 − share)·b, with 0 for each magnitude below the floor; out may be a or b.
   */
  public static void mix(float share, float[] a, float[] b, float floor, float[] out) {
    checkLengths(a, out);
    checkLengths(b, out);
    kernelsFor(out.length).mix(share, a, b, floor, out, 0);
  }

  /** out ← min(max(x, low), high) over columns [from, to); out may be x. */
  public static void clamp(float[] x, float[] low, float[] high, float[] out, int from, int to) {
    for (int i = from; i < to; i++) {
      out[i] = Math.min(Math.max(x[i], low[i]), high[i]);
    }
  }

  static void checkLengths(float[] a, float[] b) {
    if (a.length != b.length) {
      throw new IllegalArgumentException(
          "expected vectors of equal length, got " + a.length + " and " + b.length);
    }
  }

  /** The nearest finite float; NaN stays NaN. */
  public static float saturated(double value) {
    float near = (float) value;
    return Float.isInfinite(near) ? Math.copySign(Float.MAX_VALUE, near) : near;
  }

  /** Copies {@code length} floats to the front of {@code wide}. */
  public static void widen(float[] row, int from, double[] wide, int length) {
    kernels().tiles().widen(row, from, wide, length);
  }

  /** Rounds the first {@code length} doubles to floats, from {@code at} on. */
  public static void narrow(double[] wide, float[] out, int at, int length) {
    kernels().tiles().narrow(wide, out, at, length);
  }

  /** Sums {@code length} columns of the rows in double, in the rows' order. */
  public static void sumWide(float[][] rows, int from, int length, double[] sums) {
    kernels().matrices().sumWide(rows, from, length, sums);
  }

  /** The same of (value − centre)²; the centre's first element is for column {@code from}. */
  public static void sumSquaresWide(
      float[][] rows, int from, int length, double[] centre, double[] sums) {
    kernels().matrices().sumSquaresWide(rows, from, length, centre, sums);
  }

  /** Adds {@code length} elements of one array to those of another. */
  public static void add(float[] a, int from, float[] out, int at, int length) {
    kernels().add(a, from, out, at, length);
  }
}
