package dev.garrison.aggregators.algorithms;

import dev.garrison.aggregators.kernels.DoubleRows;
import java.util.Arrays;

/**
 * The growing symmetric tridiagonal matrix T of a Lanczos iteration. Its eigenvalues lie between −2
 * and 2, and no entry beside its diagonal is negative. Not thread-safe.
 */
final class Tridiagonal {
  private static final double PRECISION = 0x1p-51;
  private static final int INVERSE_ITERATIONS = 3;

  private final double[] diagonal;

  /** Entry i joins rows i and i + 1. The last one leads out of the matrix. */
  private final double[] couplings;

  private final double[] pivots;
  private int size;

  Tridiagonal(int capacity) {
    diagonal = new double[capacity];
    couplings = new double[capacity];
    pivots = new double[capacity];
  }

  /** Appends a row, given its diagonal entry and its coupling to the next row. */
  void append(double entry, double coupling) {
    diagonal[size] = entry;
    couplings[size++] = coupling;
  }

  /** Returns the greatest eigenvalue, rounded up, by bisection. */
  double topValue() {
    double low = -2;
    double high = 2;
    while (high - low > PRECISION) {
      double middle = (low + high) / 2;
      if (isBelow(middle)) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return high;
  }

  /**
   * Returns the unit eigenvector of {@link #topValue}, by inverse iteration. That vector has no
   * negative entry, so the start of all ones cannot miss it.
   */
  double[] topVector(double value) {
    if (!isBelow(value + PRECISION)) {
      throw new IllegalArgumentException("value: expected the greatest eigenvalue, got " + value);
    }
    double[] x = new double[size];
    Arrays.fill(x, 1);
    for (int round = 0; round < INVERSE_ITERATIONS; round++) {
      for (int i = 1; i < size; i++) {
        x[i] += couplings[i - 1] * x[i - 1] / pivots[i - 1];
      }
      for (int i = size - 1; i >= 0; i--) {
        x[i] = (x[i] + (i + 1 < size ? couplings[i] * x[i + 1] : 0)) / pivots[i];
      }
      DoubleRows.scale(1 / Math.sqrt(DoubleRows.dot(x, x)), x, 0);
    }
    return x;
  }

  /** Returns whether all eigenvalues stay below a bound if a row with this entry is appended. */
  boolean staysBelow(double bound, double entry) {
    return isBelow(bound) && pivot(bound, entry, size) > 0;
  }

  /** Returns whether all eigenvalues are below a bound, and keeps the pivots of bound·I − T. */
  private boolean isBelow(double bound) {
    for (int i = 0; i < size; i++) {
      pivots[i] = pivot(bound, diagonal[i], i);
      if (!(pivots[i] > 0)) {
        return false;
      }
    }
    return true;
  }

  private double pivot(double bound, double entry, int i) {
    return bound - entry - (i == 0 ? 0 : couplings[i - 1] * couplings[i - 1] / pivots[i - 1]);
  }
}
