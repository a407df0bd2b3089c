package dev.garrison.aggregators.gossip.graphs;

import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.stream.IntStream;

/** Node 0 has all others for neighbours, which have it alone. Immutable, any thread. */
@Plugin(name = "star", summary = "all other nodes are connected only to node 0")
public final class Star implements Topology {
  @Override
  public PeerGraph connect(int nodes, Seed seed) {
    return PeerGraph.of(
        nodes, IntStream.range(1, nodes).mapToObj(node -> new int[] {0, node}).toList());
  }
}
