package dev.garrison.aggregators.algorithms;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Finds the m of n points whose scatter about their mean has the least top eigenvalue, exactly.
 *
 * <p>Branch and bound over the points in order: with more points the scatter Σ (x − μ)(x − μ)ᵀ only
 * grows, so a part that reached the best eigenvalue so far is given up. Whether it did is whether
 * best·I − B has no Cholesky factor, B being the n×n matrix of inner products about the part's
 * mean: n³/6 operations instead of an eigenproblem. The first bound is that of a greedy choice.
 *
 * <p>Eigenvalues within 1e-12 of each other count as equal, and then the first set in lexicographic
 * order is taken. Cost: m³/6 for each of at most n!/(m!(n − m)!)·n/m parts. One thread.
 */
public final class LeastVariance {
  private static final double EQUAL = 1e-12;

  private final double[][] gram;
  private final Runnable check;
  private final int n;
  private final int m;
  private final int[] part;
  private final double[][] scatter;
  private final double[] sums;
  private double bound;
  private int[] best;

  /**
   * @param gram n×n, finite, inner products of the points about any centre
   * @param m how many to choose, 1 … n
   * @param check called for every part that grows; what it throws ends the search
   */
  public LeastVariance(double[][] gram, int m, Runnable check) {
    this.check = check;
    this.gram = gram;
    this.n = gram.length;
    this.m = m;
    this.part = new int[m];
    this.scatter = new double[m][m];
    this.sums = new double[n];
  }

  /** The chosen points, increasing. */
  public int[] choose() {
    double greatest = 0;
    for (int i = 0; i < n; i++) {
      greatest = Math.max(greatest, gram[i][i]);
    }
    best = IntStream.range(0, m).toArray();
    // Above the greedy choice's eigenvalue by more than rounding, so that it or its equal is found
    bound = greedy() * (1 + 1e-9) + 1e-14 * greatest;
    extend(0, 0);
    return best;
  }

  /** Operations for m of n points when no part can be given up early. */
  public static double mostOperations(int n, int m) {
    double sets = 1;
    for (int i = 1; i <= n - m; i++) {
      sets *= (double) (m + i) / i;
    }
    return sets * n / m * StrictMath.pow(m, 3) / 6;
  }

  private void extend(int size, int from) {
    check.run();
    for (int i = from; i <= n - (m - size); i++) {
      part[size] = i;
      if (!isBelowBound(size + 1)) {
        continue;
      }
      if (size + 1 < m) {
        extend(size + 1, i + 1);
      } else {
        best = part.clone();
        bound = topValue(part, m) * (1 - EQUAL);
      }
    }
  }

  /** Whether bound·I − B is positive definite, for the first {@code size} points of the part. */
  private boolean isBelowBound(int size) {
    fillScatter(part, size, scatter);
    for (int i = 0; i < size; i++) {
      double[] row = scatter[i];
      double pivot = bound - row[i];
      // The rows above hold L; row i becomes its own
      for (int j = 0; j < i; j++) {
        double[] other = scatter[j];
        double sum = -row[j];
        for (int k = 0; k < j; k++) {
          sum -= row[k] * other[k];
        }
        row[j] = sum / other[j];
        pivot -= row[j] * row[j];
      }
      if (!(pivot > 0)) {
        return false;
      }
      row[i] = Math.sqrt(pivot);
    }
    return true;
  }

  private double topValue(int[] points, int size) {
    SymmetricEigen eigen = new SymmetricEigen(scatterOf(points, size));
    return Math.max(0, eigen.value(eigen.greatest()));
  }

  private double[][] scatterOf(int[] points, int size) {
    double[][] full = new double[size][size];
    fillScatter(points, size, full);
    for (int i = 0; i < size; i++) {
      for (int j = 0; j < i; j++) {
        full[j][i] = full[i][j];
      }
    }
    return full;
  }

  /** Lower triangle of the inner products about the mean. */
  private void fillScatter(int[] points, int size, double[][] out) {
    double mean = 0;
    for (int i = 0; i < size; i++) {
      double sum = 0;
      for (int j = 0; j < size; j++) {
        sum += gram[points[i]][points[j]];
      }
      sums[i] = sum / size;
      mean += sums[i] / size;
    }
    for (int i = 0; i < size; i++) {
      for (int j = 0; j <= i; j++) {
        out[i][j] = gram[points[i]][points[j]] - (sums[i] + sums[j]) + mean;
      }
    }
  }

  /** The top eigenvalue after dropping, time and again, the point that adds most to it. */
  private double greedy() {
    int[] points = new int[n];
    Arrays.setAll(points, i -> i);
    int size = n;
    while (size > m) {
      SymmetricEigen eigen = new SymmetricEigen(scatterOf(points, size));
      double[] vector = eigen.vector(eigen.greatest());
      int worst = 0;
      for (int i = 1; i < size; i++) {
        if (Math.abs(vector[i]) > Math.abs(vector[worst])) {
          worst = i;
        }
      }
      System.arraycopy(points, worst + 1, points, worst, size - worst - 1);
      size--;
    }
    return topValue(points, size);
  }
}
