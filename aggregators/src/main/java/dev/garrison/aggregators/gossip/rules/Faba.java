package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.gossip.WeightingRule;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/**
 * As {@link Ios}, with plain means of the neighbours alone: the node's own model joins at the end.
 * Any thread.
 */
@Plugin(
    name = "faba",
    summary = "without the b messages that are farthest from the neighbours' mean",
    paper = "Xia, Tao, Hao, Li 2019, FABA, IJCAI")
@KeepsOutliers(onlyAtZeroF = true)
public final class Faba implements WeightingRule {
  @Override
  public double[] shares(Neighbourhood seen) {
    double[] weights = new double[seen.count() + 1];
    Arrays.fill(weights, 1, weights.length, 1);
    double[] shares = Scissor.cut(seen, weights, seen.byzantine());
    int kept = seen.count() - seen.byzantine();
    // The mean of the a that are left, and then of these and the node's own
    for (int k = 0; k < shares.length; k++) {
      shares[k] *= kept / (kept + 1.0);
    }
    return shares;
  }

  @Override
  public boolean stands(int degree, int byzantine) {
    return degree > 2 * byzantine;
  }
}
