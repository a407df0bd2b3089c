package dev.garrison.aggregators.gossip.graphs;

import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.ArrayList;
import java.util.List;

/**
 * A head in which everybody knows everybody, and for each of its nodes one more that knows it
 * alone. Immutable, any thread.
 */
@Plugin(
    name = "octopus",
    summary = "a complete half, with a leaf attached to each of its nodes",
    paper = "Wu, Chen, Ling 2023, IOS, IEEE Transactions on Signal Processing")
public final class Octopus implements Topology {
  @Override
  public PeerGraph connect(int nodes, Seed seed) {
    if (nodes % 2 != 0) {
      throw new IllegalArgumentException("octopus: needs an even number of nodes, got " + nodes);
    }
    int half = nodes / 2;
    List<int[]> edges = new ArrayList<>(Complete.clique(0, half));
    for (int node = 0; node < half; node++) {
      edges.add(new int[] {node, node + half});
    }
    return PeerGraph.of(nodes, edges);
  }
}
