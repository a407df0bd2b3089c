package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.gossip.CopyMethod;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.core.Plugin;

/**
 * The decentralized SGD that ECL-ISVR was compared with: after every local step a node averages
 * with the models that its neighbours sent last. Old copies pull the node back, so it learns more
 * slowly than with {@link Gossip}. Immutable, any thread.
 */
@Plugin(
    name = "stale-gossip",
    summary = "averages with the neighbours' latest copies after every local step",
    paper = "Niwa et al. 2021, ECL-ISVR, ICML")
@KeepsOutliers
public final class StaleGossip implements CopyMethod {
  @Override
  public MixingRule rule() {
    return new Gossip();
  }
}
