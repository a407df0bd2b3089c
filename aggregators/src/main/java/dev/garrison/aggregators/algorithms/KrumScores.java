package dev.garrison.aggregators.algorithms;

import java.util.Arrays;

/**
 * Krum's score of a row: the sum of its squared distances to the rows nearest to it. Sums run from
 * the nearest outwards, so that a score does not depend on the order of the rows.
 */
public final class KrumScores {
  private KrumScores() {}

  /**
   * Scores of all rows.
   *
   * @param n number of rows, at least 1
   * @param distances between the rows
   * @param neighbours how many of the others count, 0 … n − 1
   */
  public static double[] of(int n, Distances distances, int neighbours) {
    double[] scores = new double[n];
    for (int i = 0; i < n; i++) {
      scores[i] = sum(sortedDistances(n, distances, i), neighbours);
    }
    return scores;
  }

  /** Squared distances of a row to all others, increasing. */
  static double[] sortedDistances(int n, Distances distances, int i) {
    double[] others = new double[n - 1];
    for (int j = 0; j < others.length; j++) {
      others[j] = distances.squared(i, j < i ? j : j + 1);
    }
    Arrays.sort(others);
    return others;
  }

  /**
   * The numbers of the {@code m} least scores, least first; equal ones by number.
   *
   * @param scores not NaN, not modified
   * @param m 0 to as many as there are scores
   */
  public static int[] least(double[] scores, int m) {
    return least(scores, new boolean[scores.length], m);
  }

  /**
   * As {@link #least(double[], int)}, without the numbers that are {@code gone}.
   *
   * @param gone one for each score, not modified
   * @param m 0 to as many as are not gone
   */
  public static int[] least(double[] scores, boolean[] gone, int m) {
    boolean[] taken = gone.clone();
    int[] least = new int[m];
    for (int k = 0; k < m; k++) {
      int best = -1;
      for (int i = 0; i < scores.length; i++) {
        if (!taken[i] && (best < 0 || scores[i] < scores[best])) {
          best = i;
        }
      }
      taken[best] = true;
      least[k] = best;
    }
    return least;
  }

  /** Sum of the first {@code count}. */
  public static double sum(double[] sorted, int count) {
    double sum = 0;
    for (int k = 0; k < count; k++) {
      sum += sorted[k];
    }
    return sum;
  }
}
