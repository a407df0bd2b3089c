package dev.garrison.experiments.internal.privacy;

import com.google.common.base.Preconditions;
import dev.garrison.core.internal.Internal;

/**
 * Estimates what sampling single rows leaves of the guarantee for a person with k of them. A
 * binomial number j of those rows is sampled, so the ratio of the densities is L(t) = E[exp(jt/σ −
 * j²/(2σ²))], and a gradient costs log(E[L^α])/(α − 1) for a standard normal t. It serves only
 * warnings. Any thread.
 */
@Internal
public final class GroupEpsilon {
  /** The largest k, since the time grows with its square. */
  public static final int MOST_ROWS = 100;

  private static final double STEP = 0.1;

  private GroupEpsilon() {}

  /** Returns the ε of so many gradients for a person with so many rows. */
  public static double of(SampledGaussian mechanism, long gradients, int rows, double delta) {
    Preconditions.checkArgument(
        rows <= MOST_ROWS, "rows: expected at most %s, got %s", MOST_ROWS, rows);
    double least = Double.POSITIVE_INFINITY;
    for (double order : Renyi.ORDERS.toArray()) {
      double epsilon = gradients * cost(mechanism, rows, order) + Renyi.conversion(order, delta);
      if (epsilon > least) {
        break;
      }
      least = epsilon;
    }
    return Math.max(0, least);
  }

  private static double cost(SampledGaussian mechanism, int rows, double alpha) {
    double q = mechanism.rate();
    if (q == 1) {
      return mechanism.cost(alpha) * rows * rows;
    }
    int points = (int) ((alpha * rows / mechanism.noise() + 2 * Renyi.TAIL) / STEP);
    double sum = Double.NEGATIVE_INFINITY;
    for (int i = 0; i <= points; i++) {
      double t = i * STEP - Renyi.TAIL;
      double logProbability = rows * Math.log1p(-q);
      double logRatio = logProbability;
      for (int j = 1; j <= rows; j++) {
        logProbability += Math.log((rows - j + 1.0) / j * q / (1 - q));
        double shift = j / mechanism.noise();
        logRatio = Renyi.logSum(logRatio, logProbability + shift * (t - shift / 2));
      }
      sum = Renyi.logSum(sum, alpha * logRatio - t * t / 2);
    }
    return (sum + Math.log(STEP / Math.sqrt(2 * Math.PI))) / (alpha - 1);
  }
}
