package dev.garrison.aggregators.kernels;

/**
 * Linear algebra on rows of doubles. The compiler vectorizes these loops across columns, which
 * leaves the order of each sum, and so its bits, the same for every vector width. Thread-safe.
 */
public final class DoubleRows {
  /** The rows of a Cholesky factor that stay in the cache while they update all later rows. */
  private static final int PANEL = 32;

  /** The multiplications that make it worth handing work to another thread. */
  private static final int MIN_SHARED_WORK = 1 << 17;

  private DoubleRows() {}

  /** Returns the inner product, summed in four interleaved parts. */
  public static double dot(double[] x, double[] y) {
    double a = 0;
    double b = 0;
    double c = 0;
    double d = 0;
    int i = 0;
    for (; i < x.length - 3; i += 4) {
      a += x[i] * y[i];
      b += x[i + 1] * y[i + 1];
      c += x[i + 2] * y[i + 2];
      d += x[i + 3] * y[i + 3];
    }
    for (; i < x.length; i++) {
      a += x[i] * y[i];
    }
    return (a + b) + (c + d);
  }

  /** Returns Σ factors[i]·rows[i], over as many rows as there are factors. */
  public static double[] combine(double[] factors, double[][] rows) {
    int d = rows[0].length;
    int group = Math.max(PANEL, MIN_SHARED_WORK / d / 4 * 4);
    double[][] parts = new double[ColumnBlocks.count(factors.length, group)][d];
    ColumnBlocks.forEach(
        factors.length,
        group,
        (from, to, part) -> addRows(factors, rows, from, to, parts[part], 0));
    for (int part = 1; part < parts.length; part++) {
      add(1, parts[part], parts[0], 0);
    }
    return parts[0];
  }

  /** Adds a multiple of x to y, from a column on. */
  public static void add(double factor, double[] x, double[] y, int from) {
    for (int j = from; j < y.length; j++) {
      y[j] += factor * x[j];
    }
  }

  /** Adds sign·Σ r·rᵀ, over the rows r in [first, end), to the upper triangle from a row on. */
  public static void addOuterProducts(
      double sign, double[][] rows, int first, int end, double[][] upper, int from) {
    int size = upper.length - from;
    ColumnBlocks.forEach(
        size,
        Math.max(1, MIN_SHARED_WORK / (end - first) / Math.max(1, size / 2)),
        (begin, stop, block) -> {
          double[] factors = new double[end];
          for (int i = from + begin; i < from + stop; i++) {
            for (int k = first; k < end; k++) {
              factors[k] = sign * rows[k][i];
            }
            addRows(factors, rows, first, end, upper[i], i);
          }
        });
  }

  /**
   * Returns whether a symmetric matrix is positive definite, by a Cholesky factorization that
   * overwrites its upper triangle. That takes n³/6 multiplications.
   */
  public static boolean factorize(double[][] upper) {
    int n = upper.length;
    double[] factors = new double[n];
    for (int first = 0; first < n; first += PANEL) {
      int end = Math.min(n, first + PANEL);
      for (int i = first; i < end; i++) {
        for (int k = first; k < i; k++) {
          factors[k] = -upper[k][i];
        }
        addRows(factors, upper, first, i, upper[i], i);
        if (!(upper[i][i] > 0)) {
          return false;
        }
        scale(1 / Math.sqrt(upper[i][i]), upper[i], i);
      }
      addOuterProducts(-1, upper, first, end, upper, end);
    }
    return true;
  }

  /** Multiplies a row by a factor, from a column on. */
  public static void scale(double factor, double[] row, int from) {
    for (int j = from; j < row.length; j++) {
      row[j] *= factor;
    }
  }

  /** Writes factor·factors[j]·(row[j] − (offset + offsets[j])) for each column j. */
  public static void shiftAndScale(
      double[] row,
      double offset,
      double[] offsets,
      double factor,
      double[] factors,
      double[] out) {
    for (int j = 0; j < out.length; j++) {
      out[j] = (factor * factors[j]) * (row[j] - (offset + offsets[j]));
    }
  }

  private static void addRows(
      double[] factors, double[][] rows, int first, int end, double[] out, int from) {
    int k = first;
    for (; k < end - 3; k += 4) {
      addFour(factors, rows, k, out, from);
    }
    for (; k < end; k++) {
      add(factors[k], rows[k], out, from);
    }
  }

  /** Adds four rows at once, so that the output is read and written a quarter as often. */
  private static void addFour(double[] factors, double[][] rows, int k, double[] out, int from) {
    double a = factors[k];
    double b = factors[k + 1];
    double c = factors[k + 2];
    double d = factors[k + 3];
    double[] p = rows[k];
    double[] q = rows[k + 1];
    double[] r = rows[k + 2];
    double[] s = rows[k + 3];
    for (int j = from; j < out.length; j++) {
      out[j] += (a * p[j] + b * q[j]) + (c * r[j] + d * s[j]);
    }
  }
}
