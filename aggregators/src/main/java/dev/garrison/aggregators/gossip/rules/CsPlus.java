package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.gossip.WeightingRule;
import dev.garrison.core.Plugin;

/**
 * Gossip in which messages are clipped to the greatest distance D such that the node and all
 * messages within D have at most a weight of 1 − 2β, β being the weight that Byzantine neighbours
 * may have. Any thread.
 */
@Plugin(
    name = "cs-plus",
    summary = "gossip clipped to the distance of the nearest messages",
    paper = "Gaucher, Dieuleveut, Hendrikx 2025, Byzantine-Robust Gossip, ICML")
@KeepsOutliers(onlyAtZeroF = true)
public final class CsPlus implements WeightingRule {
  /** Sums of weights that are equal but for rounding count as equal. */
  private static final double ROUNDING = 1e-9;

  @Override
  public double[] shares(Neighbourhood seen) {
    return SsClip.clipped(seen, radius(seen));
  }

  private static double radius(Neighbourhood seen) {
    double byzantine = seen.byzantineWeight();
    if (byzantine == 0) {
      return Double.POSITIVE_INFINITY;
    }
    int[] order = Shares.nearestFirst(seen);
    double most = 1 - 2 * byzantine + ROUNDING;
    double weight = Shares.own(seen);
    double radius = 0;
    for (int k = 0; k < order.length; k++) {
      weight += seen.weight(order[k]);
      boolean last = k + 1 == order.length || seen.distance(order[k + 1]) > seen.distance(order[k]);
      if (weight > most) {
        break;
      }
      radius = last ? seen.distance(order[k]) : radius;
    }
    return radius;
  }
}
