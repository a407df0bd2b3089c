package dev.garrison.aggregators.gossip.graphs;

import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.core.Seed;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;

/** Draws graphs until one works out. */
final class Tries {
  private static final int MOST = 1000;

  private Tries() {}

  /**
   * The first graph drawn that is connected.
   *
   * @param what for the message if there is none
   * @param draw gives the edges of a graph; null if they do not work out
   */
  static PeerGraph connected(
      int nodes, Seed seed, String what, Function<SplittableRandom, List<int[]>> draw) {
    for (int attempt = 0; attempt < MOST; attempt++) {
      List<int[]> edges = draw.apply(seed.derive("graph", attempt).random());
      if (edges != null) {
        try {
          return PeerGraph.of(nodes, edges);
        } catch (IllegalArgumentException e) {
          continue;
        }
      }
    }
    throw new IllegalArgumentException(
        "%s: none of %d graphs of %d nodes is connected; take more edges"
            .formatted(what, MOST, nodes));
  }
}
