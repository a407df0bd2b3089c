package dev.garrison.aggregators.algorithms;

import java.util.Optional;

/**
 * Distances of points to a weighted mean of them, from their pairwise distances alone.
 *
 * <p>Formula: for z = Σ w_k x_k, ‖x_j − z‖² = Σ w_k D_jk² − ½ Σ Σ w_k w_l D_kl². Stateless, any
 * thread.
 */
public final class MeanDistances {
  /** A difference of terms this much greater has lost too many of a float's digits. */
  private static final double CANCELLATION = 100;

  private MeanDistances() {}

  /**
   * Returns the squared distance of each point to the mean. Returns empty if one would have fewer
   * than about five right digits, or a pair is not finite.
   *
   * @param pairs good to a float's digits
   * @param weights one for each point; their sum is 1
   * @param minimum a shorter distance counts as this one
   */
  public static Optional<double[]> squared(Distances pairs, double[] weights, double minimum) {
    double[] squared = new double[weights.length];
    double spread = 0;
    for (int j = 0; j < weights.length; j++) {
      for (int k = 0; k < weights.length; k++) {
        squared[j] += j == k ? 0 : weights[k] * pairs.squared(j, k);
      }
      spread += weights[j] * squared[j] / 2;
    }
    for (int j = 0; j < weights.length; j++) {
      squared[j] = Math.max(minimum * minimum, squared[j] - spread);
      if (!(spread < CANCELLATION * squared[j])) {
        return Optional.empty();
      }
    }
    return Optional.of(squared);
  }
}
