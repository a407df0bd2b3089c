package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.gossip.WeightingRule;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/**
 * Iterative outlier scissor: b times, the message farthest from the weighted mean of what is left
 * goes; the weighted mean of the rest is the result. The node's own model never goes. Any thread.
 */
@Plugin(
    name = "ios",
    summary = "drops the message farthest from the mean, b times",
    paper = "Wu, Chen, Ling 2023, IOS, IEEE Transactions on Signal Processing")
@KeepsOutliers(onlyAtZeroF = true)
public final class Ios implements WeightingRule {
  @Override
  public double[] shares(Neighbourhood seen) {
    double[] weights = new double[seen.count() + 1];
    Arrays.setAll(weights, k -> k == 0 ? Shares.own(seen) : seen.weight(k - 1));
    return Scissor.cut(seen, weights, seen.byzantine());
  }

  @Override
  public boolean stands(int degree, int byzantine) {
    return degree > 2 * byzantine;
  }
}
