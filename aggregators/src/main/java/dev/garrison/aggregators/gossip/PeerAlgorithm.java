package dev.garrison.aggregators.gossip;

import dev.garrison.core.PluginKind;

/**
 * How nodes train together without a server. One of five sorts, by what they send each other and
 * when.
 */
public sealed interface PeerAlgorithm
    permits MixingRule, DualMethod, AgreementMethod, LossMethod, CopyMethod {
  /** Algorithms as plugins. */
  PluginKind<PeerAlgorithm> KIND = PluginKind.of("algorithm", PeerAlgorithm.class);
}
