package dev.garrison.experiments.privacy;

import static com.google.common.base.Preconditions.checkArgument;
import static dev.garrison.experiments.privacy.PrivacyBounds.text;

import dev.garrison.core.UserException;
import java.util.Arrays;

/**
 * The mechanism behind one private gradient, with its accountant. Neighbouring data sets differ by
 * one added or removed row. Immutable, any thread.
 *
 * @param rate the probability q with which each row is sampled, independently of the others
 * @param noise σ, the deviation of the noise as a multiple of the clipping norm
 */
public record SampledGaussian(double rate, double noise) {
  /** Checks the {@link PrivacyBounds}. */
  public SampledGaussian {
    PrivacyBounds.rate(rate);
    PrivacyBounds.noise(noise);
  }

  /** Returns an upper bound on the ε of that many gradients. It takes some milliseconds. */
  public double epsilon(long gradients, double delta) {
    checkArgument(gradients >= 0, "gradients: expected at least 0, got %s", gradients);
    PrivacyBounds.delta(delta);
    // The total variation is at most the root of the divergence, which may be below δ by itself
    if (gradients * cost(Renyi.ORDERS.get(0)) < delta * delta) {
      return 0;
    }
    double least = Double.POSITIVE_INFINITY;
    for (double order : Renyi.ORDERS.toArray()) {
      double sum = gradients * cost(order);
      least = Math.min(least, sum + Renyi.conversion(order, delta));
      // Costs grow with the order, and no conversion is below −1
      if (sum > least + 1) {
        break;
      }
    }
    return Math.max(0, least);
  }

  /**
   * Returns the least noise, rounded up to five digits, at which a new ledger with this budget
   * admits that many gradients.
   *
   * @throws UserException if a setting is out of bounds, or no allowed noise is enough
   */
  public static double noiseFor(double rate, long gradients, double epsilon, double delta) {
    PrivacyBounds.epsilon(epsilon);
    PrivacyBounds.delta(delta);
    double low = PrivacyBounds.LEAST_NOISE;
    double high = PrivacyBounds.MOST_NOISE;
    double[] orders =
        new SampledGaussian(rate, high).fitting(Renyi.ORDERS.toArray(), gradients, epsilon, delta);
    if (orders.length == 0) {
      throw new UserException(
          "epsilon: no noise up to %s keeps %s gradients at rate %s within %s; take fewer steps, a lower rate or a larger epsilon"
              .formatted(text(high), gradients, text(rate), text(epsilon)));
    }
    while (high > low * (1 + 1e-6)) {
      double middle = Math.sqrt(low * high);
      double[] fitting =
          new SampledGaussian(rate, middle).fitting(orders, gradients, epsilon, delta);
      if (fitting.length > 0) {
        // The other orders cannot fit with even less noise
        orders = fitting;
        high = middle;
      } else {
        low = middle;
      }
    }
    return PrivacyBounds.roundedUp(high);
  }

  private double[] fitting(double[] orders, long gradients, double epsilon, double delta) {
    // The margin covers a ledger, which rounds its sum up at each charge
    double charged = gradients * (1 + 1e-7);
    return Arrays.stream(orders)
        .filter(order -> charged * cost(order) + Renyi.conversion(order, delta) <= epsilon)
        .toArray();
  }

  /** The Rényi divergence of one gradient. */
  double cost(double order) {
    return Renyi.cost(rate, noise, order);
  }
}
