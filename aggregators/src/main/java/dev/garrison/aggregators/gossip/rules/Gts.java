package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.gossip.WeightingRule;
import dev.garrison.core.Plugin;
import java.util.stream.IntStream;

/**
 * Gossip without as much weight as Byzantine neighbours may have, taken off the farthest messages;
 * what is taken off stays at the node itself. Any thread.
 */
@Plugin(
    name = "gts",
    summary = "gossip without the farthest messages; their weight stays at the node",
    paper = "Gaucher, Dieuleveut, Hendrikx 2025, Byzantine-Robust Gossip, ICML")
@KeepsOutliers(onlyAtZeroF = true)
public final class Gts implements WeightingRule {
  @Override
  public double[] shares(Neighbourhood seen) {
    double[] shares = IntStream.range(0, seen.count()).mapToDouble(seen::weight).toArray();
    int[] order = Shares.nearestFirst(seen);
    double left = seen.byzantineWeight();
    for (int k = order.length - 1; k >= 0 && left > 0; k--) {
      double taken = Math.min(left, shares[order[k]]);
      shares[order[k]] -= taken;
      left -= taken;
    }
    return shares;
  }

  @Override
  public boolean stands(int degree, int byzantine) {
    return degree > byzantine;
  }
}
