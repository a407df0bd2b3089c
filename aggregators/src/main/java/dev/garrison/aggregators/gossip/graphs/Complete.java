package dev.garrison.aggregators.gossip.graphs;

import dev.garrison.aggregators.gossip.GraphMemory;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.ArrayList;
import java.util.List;

/** Every node has all others for neighbours. Immutable, any thread. */
@Plugin(name = "complete", summary = "every node is connected to all others")
public final class Complete implements Topology {
  @Override
  public PeerGraph connect(int nodes, Seed seed) {
    return PeerGraph.of(nodes, clique(0, nodes));
  }

  /** All edges among the nodes from {@code from} on, before {@code to}. */
  static List<int[]> clique(int from, int to) {
    long size = to - from;
    GraphMemory.check(to, size * (size - 1) / 2, 0);
    List<int[]> edges = new ArrayList<>();
    for (int i = from; i < to; i++) {
      for (int j = i + 1; j < to; j++) {
        edges.add(new int[] {i, j});
      }
    }
    return edges;
  }
}
