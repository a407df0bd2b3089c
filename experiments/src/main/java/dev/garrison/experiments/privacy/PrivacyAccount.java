package dev.garrison.experiments.privacy;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Locale;
import java.util.Optional;

/**
 * A budget and what has been spent of it, as a Rényi filter (Feldman and Zrnic 2021). A server may
 * choose later settings after seeing earlier answers. So the first charge fixes the order, and a
 * charge is refused if the sum at that order would pass the budget. Immutable, any thread.
 *
 * @param budget the member's
 * @param order the Rényi order α; 0 before the first charge
 * @param spent the sum of the Rényi divergences at that order
 * @param gradients how many have been charged
 * @param latest the settings of the latest charge
 */
public record PrivacyAccount(
    PrivacyBudget budget,
    double order,
    double spent,
    long gradients,
    Optional<SampledGaussian> latest) {
  /** Counts stop here, so that a double holds each exactly. */
  private static final long MOST_GRADIENTS = 1_000_000_000_000_000L;

  /** The least share of the budget that an answer costs, since a server can time each one. */
  private static final double LEAST_SHARE = 1e-5;

  /** Returns an account of which nothing is spent. */
  public static PrivacyAccount of(PrivacyBudget budget) {
    return new PrivacyAccount(budget, 0, 0, 0, Optional.empty());
  }

  /** The ε of the charges so far at the fixed order, which suits the whole budget best. */
  public double epsilon() {
    return gradients == 0 ? 0 : Math.max(0, spent + Renyi.conversion(order, budget.delta()));
  }

  /** The share of the budget that is spent. Unlike ε, it grows evenly with the gradients. */
  public double share() {
    return shareOf(spent);
  }

  /** How many more gradients with these settings the budget admits, apart from the least charge. */
  public long gradientsLeft(SampledGaussian mechanism) {
    return Math.max(
        0, Math.min(MOST_GRADIENTS - gradients, (long) room(mechanism, orderFor(mechanism))));
  }

  /** How many more answers of so many gradients each the budget admits. */
  public long answersLeft(SampledGaussian mechanism, int each) {
    double alpha = orderFor(mechanism);
    return Math.max(0, (long) ((budget.allowance(alpha) - spent) / cost(mechanism, each, alpha)));
  }

  /** The share of the budget that one answer costs; infinite if the budget allows nothing. */
  public double shareOf(SampledGaussian mechanism, int each) {
    double alpha = orderFor(mechanism);
    return cost(mechanism, each, alpha) / Math.max(0, budget.allowance(alpha));
  }

  /** The share of the budget that a part of {@link #spent} is. */
  public double shareOf(double part) {
    return gradients == 0 ? 0 : part / budget.allowance(order);
  }

  private double cost(SampledGaussian mechanism, long count, double alpha) {
    return Math.max(count * mechanism.cost(alpha), LEAST_SHARE * budget.allowance(alpha));
  }

  /** A clause like {@code 25.0% of the privacy budget epsilon:3,delta:1e-5 is spent, on …}. */
  public String describe() {
    return String.format(
        Locale.ROOT,
        "%.1f%% of the privacy budget %s is spent, on %d %s",
        100 * share(),
        budget,
        gradients,
        gradients == 1 ? "gradient" : "gradients");
  }

  /** The account after one more answer of so many gradients; empty if they do not all fit. */
  Optional<PrivacyAccount> charged(SampledGaussian mechanism, long count) {
    checkArgument(count > 0, "gradients: expected at least 1, got %s", count);
    double fixed = orderFor(mechanism);
    // Rounded up, so that no cost vanishes beside a large sum
    double sum = Math.nextUp(spent + cost(mechanism, count, fixed));
    return sum <= budget.allowance(fixed) && count <= MOST_GRADIENTS - gradients
        ? Optional.of(
            new PrivacyAccount(budget, fixed, sum, gradients + count, Optional.of(mechanism)))
        : Optional.empty();
  }

  /** The fixed order, or else the one that admits the most gradients with these settings. */
  private double orderFor(SampledGaussian mechanism) {
    if (gradients > 0) {
      return order;
    }
    double best = 0;
    double most = Double.NEGATIVE_INFINITY;
    for (double candidate : Renyi.ORDERS.toArray()) {
      double room = room(mechanism, candidate);
      if (room > most) {
        most = room;
        best = candidate;
      }
    }
    return best;
  }

  private double room(SampledGaussian mechanism, double alpha) {
    return (budget.allowance(alpha) - spent) / mechanism.cost(alpha);
  }
}
