package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.Neighbourhood;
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
public final class Gossip implements MixingRule {
  @Override
  public void mix(Neighbourhood seen, float[] out) {
    Shares.add(seen, IntStream.range(0, seen.count()).mapToDouble(seen::weight).toArray(), out);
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
