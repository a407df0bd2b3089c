package dev.garrison.aggregators.gossip.graphs;

import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;

/**
 * Two halves in which everybody knows everybody, and each node knows all of the other half but its
 * counterpart. Immutable, any thread.
 */
@Plugin(
    name = "two-castle",
    summary = "two complete halves; every node is connected to all of the other half but one",
    paper = "Wu, Chen, Ling 2023, IOS, IEEE Transactions on Signal Processing")
public final class TwoCastle implements Topology {
  @Override
  public PeerGraph connect(int nodes, Seed seed) {
    if (nodes % 2 != 0) {
      throw new IllegalArgumentException("two-castle: needs an even number of nodes, got " + nodes);
    }
    int half = nodes / 2;
    return PeerGraph.of(
        nodes,
        Complete.clique(0, nodes).stream().filter(edge -> edge[1] - edge[0] != half).toList());
  }
}
