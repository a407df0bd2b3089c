package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.gossip.WeightingRule;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.OptionalDouble;

/**
 * Self-centred clipping: no neighbour moves a node's model by more than its weight times τ. Without
 * a τ, the radius is √(Σ ω_l D_l² / β), where β is the weight that Byzantine neighbours may have,
 * D_l the distances and ω_l the weights of the nearest messages, the node's own included, up to a
 * total of 1 − β. Any thread.
 */
@Plugin(
    name = "ss-clip",
    aliases = {"scc", "clipped-gossip"},
    summary = "gossip in which no neighbour moves the model by more than a radius",
    paper =
        "He, Karimireddy, Jaggi 2022, Byzantine-Robust Decentralized Learning via ClippedGossip")
public final class SsClip implements WeightingRule {
  private final OptionalDouble radius;

  /**
   * @param radius τ, more than 0
   */
  public SsClip(
      @Arg(
              name = "tau",
              min = 0,
              help = "radius; unset: from the distances of the nearest messages")
          OptionalDouble radius) {
    this.radius = radius;
  }

  @Override
  public double[] shares(Neighbourhood seen) {
    double longest = radius.orElseGet(() -> adaptive(seen));
    return clipped(seen, longest);
  }

  /** Weights times min(1, τ/D). */
  static double[] clipped(Neighbourhood seen, double longest) {
    double[] shares = new double[seen.count()];
    for (int k = 0; k < shares.length; k++) {
      double distance = seen.distance(k);
      shares[k] = seen.weight(k) * (distance <= longest ? 1 : longest / distance);
    }
    return shares;
  }

  private static double adaptive(Neighbourhood seen) {
    double byzantine = seen.byzantineWeight();
    if (byzantine == 0) {
      return Double.POSITIVE_INFINITY;
    }
    double left = 1 - byzantine - Shares.own(seen);
    double sum = 0;
    for (int k : Shares.nearestFirst(seen)) {
      double weight = Math.min(Math.max(0, left), seen.weight(k));
      sum += weight * seen.distance(k) * seen.distance(k);
      left -= weight;
    }
    return Math.sqrt(sum / byzantine);
  }

  @Override
  public boolean stands(int degree, int byzantine) {
    return degree > byzantine;
  }

  @Override
  public boolean hearsOneAtATime() {
    return radius.isPresent();
  }
}
