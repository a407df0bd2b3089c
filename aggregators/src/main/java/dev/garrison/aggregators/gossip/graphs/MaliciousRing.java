package dev.garrison.aggregators.gossip.graphs;

import static com.google.common.base.Preconditions.checkArgument;

import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.stream.IntStream;

/**
 * A ring of the first g nodes. Every further node i knows only node i mod g: these are the places
 * for Byzantine nodes. Immutable, any thread.
 */
@Plugin(
    name = "malicious-ring",
    summary = "a ring of g nodes, and the others attached to them in turn",
    paper =
        "He, Karimireddy, Jaggi 2022, Byzantine-Robust Decentralized Learning via ClippedGossip")
public final class MaliciousRing implements Topology {
  private final int ring;

  /**
   * @param ring number g of nodes in the ring
   */
  public MaliciousRing(
      @Arg(name = "g", value = "5", min = 3, help = "nodes in the ring") int ring) {
    this.ring = ring;
  }

  @Override
  public PeerGraph connect(int nodes, Seed seed) {
    checkArgument(nodes >= ring, "malicious-ring: needs at least g=%s nodes, got %s", ring, nodes);
    return PeerGraph.of(
        nodes,
        IntStream.range(0, nodes)
            .mapToObj(node -> new int[] {node, (node < ring ? node + 1 : node) % ring})
            .toList());
  }
}
