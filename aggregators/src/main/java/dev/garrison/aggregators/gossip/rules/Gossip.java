package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.gossip.WeightingRule;
import dev.garrison.core.Plugin;
import java.util.stream.IntStream;

/**
 * The weighted mean of the neighbourhood: x ← x + Σ W_ij (m_j − x). Stands no Byzantine neighbour.
 * Any thread.
 */
@Plugin(
    name = "gossip",
    aliases = {"dsgd", "d-sgd"},
    summary = "the weighted mean of a node's own model and its neighbours'",
    paper = "Lian et al. 2017, Can Decentralized Algorithms Outperform Centralized Algorithms?")
@KeepsOutliers
public final class Gossip implements WeightingRule {
  @Override
  public double[] shares(Neighbourhood seen) {
    return IntStream.range(0, seen.count()).mapToDouble(seen::weight).toArray();
  }

  @Override
  public boolean isWeightedMean() {
    return true;
  }

  @Override
  public boolean stands(int degree, int byzantine) {
    return byzantine == 0;
  }

  @Override
  public boolean hearsOneAtATime() {
    return true;
  }
}
