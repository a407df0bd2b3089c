package dev.garrison.aggregators.gossip;

/**
 * Nodes send their models, keep a copy of each neighbour's latest, and mix with these copies after
 * every local step. Immutable, any thread.
 */
public non-sealed interface CopyMethod extends PeerAlgorithm {
  /** What a node makes of the copies. It has no memory. */
  MixingRule rule();
}
