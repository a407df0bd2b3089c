package dev.garrison.aggregators.algorithms;

import dev.garrison.aggregators.space.Row;
import java.util.Arrays;
import java.util.Optional;

/**
 * Where finite rows lie relative to each other, for rules that iterate in the n-dimensional space
 * of weights: their inner products about the medoid.
 *
 * <p>Formula: G_ij = (x_i − x_m)·(x_j − x_m), from the pairwise distances as (D_im² + D_jm² −
 * D_ij²)/2. That is good to about 1e-7 of the greatest of the three, which says nothing when one
 * row is far off and the others close together, or when a distance overflowed; then the rows are
 * read again and G is made in double. The medoid m has the least sum of distances, of equal sums
 * the lowest number. Where distances overflowed the one with the fewest infinite ones, and of the
 * others the least sum, stands in for it until G is made in double.
 *
 * <p>Reused from step to step, one thread at a time.
 */
public final class RowGeometry {
  /** So many rows get a full decomposition. Of more, only the top eigenvector is found. */
  public static final int MAX_FULL_ROWS = 64;

  /** Each round's medoid is some 1e7 times nearer the others than the one before. */
  private static final int MOST_MEDOIDS = 5;

  private Row[] rows;
  private long[] counts;
  private double[][] g = {};
  private int medoid;
  private boolean direct;

  /**
   * Takes the rows of a step.
   *
   * @param finite at least one, without a non-finite entry; read again only when need be
   * @param distances between them, good to a float's digits
   */
  public void measure(Row[] finite, Distances distances) {
    long[] once = new long[finite.length];
    Arrays.fill(once, 1);
    measure(finite, once, distances);
  }

  /**
   * As above, for rows that count differently: the medoid is that of rows that came so often.
   *
   * @param times how often each row counts, at least once
   */
  public void measure(Row[] finite, long[] times, Distances distances) {
    rows = finite;
    counts = times;
    int n = rows.length;
    if (g.length != n) {
      g = new double[n][n];
    }
    medoid = medoid(counts, distances);
    direct = false;
    boolean overflowed = false;
    for (int i = 0; i < n; i++) {
      for (int j = 0; j <= i; j++) {
        g[i][j] =
            (squared(distances, i, medoid)
                    + squared(distances, j, medoid)
                    - squared(distances, i, j))
                / 2;
        g[j][i] = g[i][j];
        overflowed |= !Double.isFinite(g[i][j]);
      }
    }
    if (overflowed) {
      measureDirectly();
    }
  }

  /**
   * Reads the rows again for inner products that are good in double, and finds the medoid by them,
   * about which they then are.
   */
  void measureDirectly() {
    direct = true;
    int before;
    int round = 0;
    do {
      double[][] products = rows[0].space().products(rows, Optional.of(rows[medoid]));
      for (int i = 0; i < g.length; i++) {
        System.arraycopy(products[i], 0, g[i], 0, g.length);
      }
      before = medoid;
      // About a row that is far from the others they are coarse: each round is about a nearer one
      medoid = round < MOST_MEDOIDS ? nearer() : medoid;
      round++;
    } while (medoid != before);
  }

  /** The medoid by the inner products; the one there was unless another is better. */
  private int nearer() {
    int best = medoid;
    for (int i = 0; i < g.length; i++) {
      double excess = excess(i, best);
      best = excess < 0 || (excess == 0 && i < best) ? i : best;
    }
    return best;
  }

  /**
   * By how much the sum of distances from i exceeds that from j. Each difference of two distances
   * is made from that of their squares: of two sums, one far row would leave nothing but rounding.
   */
  private double excess(int i, int j) {
    double excess = 0;
    for (int k = 0; k < g.length; k++) {
      double squares = (g[i][i] - g[j][j]) - 2 * (g[i][k] - g[j][k]);
      double sum = Math.sqrt(directSquared(i, k)) + Math.sqrt(directSquared(j, k));
      excess += sum == 0 ? 0 : counts[k] * (squares / sum);
    }
    return excess;
  }

  private double directSquared(int i, int j) {
    return Math.max(0, g[i][i] - 2 * g[i][j] + g[j][j]);
  }

  /** Whether the inner products were made directly. */
  boolean isDirect() {
    return direct;
  }

  /** Number of rows. */
  int count() {
    return g.length;
  }

  /** Number of the medoid. */
  int medoid() {
    return medoid;
  }

  /** Returns G itself, which the caller must not modify. */
  public double[][] matrix() {
    return g;
  }

  /** Distances of the rows to Σ w_j x_j for weights whose sum is 1; 0 where rounding ate them. */
  public void distances(double[] weights, double[] out) {
    double[] products = new double[g.length];
    double centre = products(weights, products);
    for (int i = 0; i < g.length; i++) {
      out[i] = Math.sqrt(Math.max(0, g[i][i] - 2 * products[i] + centre));
    }
  }

  /** How much greater than the square of a distance the terms are that it was made of, at most. */
  double cancellation(double[] weights, double[] distances) {
    double[] products = new double[g.length];
    double centre = products(weights, products);
    double worst = 0;
    for (int i = 0; i < g.length; i++) {
      double terms = g[i][i] + 2 * Math.abs(products[i]) + Math.abs(centre);
      if (terms > 0) {
        worst = Math.max(worst, terms / (distances[i] * distances[i]));
      }
    }
    return worst;
  }

  /**
   * Inner products of the rows about Σ w_j x_j, a new n×n matrix.
   *
   * @param weights one for each row, with sum 1
   */
  public double[][] aboutMean(double[] weights) {
    int n = g.length;
    double[] products = new double[n];
    double mean = products(weights, products);
    double[][] centred = new double[n][n];
    for (int i = 0; i < n; i++) {
      for (int j = 0; j <= i; j++) {
        centred[i][j] = g[i][j] - (products[i] + products[j]) + mean;
        centred[j][i] = centred[i][j];
      }
    }
    return centred;
  }

  /**
   * Returns the rows' squared projections on their direction of greatest variance, about their mean
   * and up to a common factor. Equal rows get equal values.
   */
  public double[] squaredProjections() {
    int n = g.length;
    double[] equal = new double[n];
    Arrays.fill(equal, 1.0 / n);
    PrincipalAxis axis = PrincipalAxis.byInnerProducts(g, equal, new double[n][n]);
    return Arrays.stream(axis.projections()).map(x -> x * x).toArray();
  }

  /** ‖Σ w_j (x_j − x_m)‖², for any weights. */
  double squaredLength(double[] weights) {
    return Math.max(0, products(weights, new double[g.length]));
  }

  private double products(double[] weights, double[] products) {
    double sum = 0;
    for (int i = 0; i < g.length; i++) {
      double product = 0;
      for (int j = 0; j < g.length; j++) {
        product += weights[j] * g[i][j];
      }
      products[i] = product;
      sum += weights[i] * product;
    }
    return sum;
  }

  private static int medoid(long[] counts, Distances distances) {
    int n = counts.length;
    long[] infinite = new long[n];
    double[] sums = new double[n];
    double[] others = new double[n];
    int best = 0;
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < n; j++) {
        others[j] = counts[j] * Math.sqrt(squared(distances, i, j));
        infinite[i] += Double.isFinite(others[j]) ? 0 : counts[j];
      }
      // Skip the sorting of a row that is worse by more than any order's rounding
      if (i > 0 && infinite[i] >= infinite[best] && finiteSum(others) > sums[best] * (1 + 1e-9)) {
        continue;
      }
      // From the nearest outwards, so that the order of the rows does not matter
      Arrays.sort(others);
      sums[i] = finiteSum(others);
      if (infinite[i] < infinite[best] || (infinite[i] == infinite[best] && sums[i] < sums[best])) {
        best = i;
      }
    }
    return best;
  }

  private static double finiteSum(double[] values) {
    double sum = 0;
    for (double value : values) {
      sum += Double.isFinite(value) ? value : 0;
    }
    return sum;
  }

  private static double squared(Distances distances, int i, int j) {
    return i == j ? 0 : distances.squared(i, j);
  }
}
