package dev.garrison.results.votes;

import java.util.Arrays;

/**
 * The median of k models' values for one example, with its certificate.
 *
 * @param median of the finite values; NaN if there is none
 * @param low the least median that replacing any f values, and all that are not finite, can give
 * @param high the greatest such median
 */
public record BoundedMedian(double median, double low, double high) {
  /** Takes the values f places from the middle. A missing one is −∞ for low, and +∞ for high. */
  public static BoundedMedian of(double[] votes, int f) {
    double[] cast = Arrays.stream(votes).filter(Double::isFinite).sorted().toArray();
    int missing = votes.length - cast.length;
    return new BoundedMedian(
        middle(cast, cast.length, 0, Double.NaN),
        middle(cast, votes.length, -missing - f, Double.NEGATIVE_INFINITY),
        middle(cast, votes.length, f, Double.POSITIVE_INFINITY));
  }

  private static double middle(double[] sorted, int count, int shift, double outside) {
    int first = (count - 1) / 2 + shift;
    int second = count / 2 + shift;
    // Halving first cannot overflow
    return first < 0 || second >= sorted.length ? outside : sorted[first] / 2 + sorted[second] / 2;
  }

  /** Whether enough models voted for both bounds to be finite. */
  public boolean isCertified() {
    return Double.isFinite(low) && Double.isFinite(high);
  }
}
