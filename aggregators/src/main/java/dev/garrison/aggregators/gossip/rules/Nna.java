package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.gossip.WeightingRule;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/**
 * The plain mean of a node's own model and of the messages nearest to it, without b. Any thread.
 */
@Plugin(
    name = "nna",
    summary = "the mean of the node's own model and the messages nearest to it",
    paper = "Farhadkhani et al. 2023, Robust Collaborative Learning with Linear Gradient Overhead")
@KeepsOutliers(onlyAtZeroF = true)
public final class Nna implements WeightingRule {
  @Override
  public double[] shares(Neighbourhood seen) {
    int kept = seen.count() - seen.byzantine();
    double[] shares = new double[seen.count()];
    Arrays.stream(Shares.nearestFirst(seen), 0, kept).forEach(k -> shares[k] = 1.0 / (kept + 1));
    return shares;
  }
}
