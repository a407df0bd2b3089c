package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.gossip.AgreementMethod;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;

/**
 * LEARN: nodes exchange gradients, each applies a rule to them, and what comes of it is exchanged
 * ⌈log₂(t + 1)⌉ times more in round t, counted from 0, so that they agree ever better. After the
 * step they do the same to their models, once. Immutable, any thread.
 */
@Plugin(
    name = "learn",
    summary = "gradients and then models through an aggregation rule, in more and more exchanges",
    paper = "El-Mhamdi et al. 2021, Collaborative Learning in the Jungle, NeurIPS")
@KeepsOutliers
public final class Learn implements AgreementMethod {
  private final Robust rule;
  private final boolean agree;

  /**
   * @param rule the aggregation rule
   * @param agree whether gradients are exchanged more than once
   * @param registry finds the rule
   * @param seed of its draws
   */
  public Learn(
      @Arg(name = "rule", value = "median", help = "the aggregation rule") PluginSpec rule,
      @Arg(
              name = "agree",
              value = "true",
              help = "whether gradients are exchanged more than once, as where nodes' data differ")
          boolean agree,
      PluginRegistry registry,
      Seed seed) {
    this.rule = new Robust(rule, registry, seed);
    this.agree = agree;
  }

  @Override
  public MixingRule rule() {
    return rule;
  }

  @Override
  public int agreements(long round) {
    // ⌈log₂(t + 1)⌉ is the length of t in binary
    return agree ? Long.SIZE - Long.numberOfLeadingZeros(round) : 0;
  }
}
