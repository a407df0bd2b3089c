package dev.garrison.aggregators.gossip.graphs;

import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** A random graph in which all nodes have the same number of neighbours. Immutable, any thread. */
@Plugin(name = "random-regular", summary = "a random graph in which every node has the same degree")
public final class RandomRegular implements Topology {
  private final int degree;

  /**
   * @param degree neighbours of each node
   */
  public RandomRegular(
      @Arg(name = "degree", value = "4", min = 2, help = "neighbours of each node") int degree) {
    this.degree = degree;
  }

  @Override
  public PeerGraph connect(int nodes, Seed seed) {
    if (degree >= nodes || (long) nodes * degree % 2 != 0) {
      throw new IllegalArgumentException(
          "random-regular: degree %d needs more nodes, and an even number of ends, got %d nodes"
              .formatted(degree, nodes));
    }
    return Tries.connected(
        nodes, seed, "random-regular,degree:" + degree, random -> pairs(nodes, random));
  }

  /** Joins the ends of edges at random, and gives up where two edges would be one or a loop. */
  private List<int[]> pairs(int nodes, SplittableRandom random) {
    List<Integer> ends = new ArrayList<>();
    for (int node = 0; node < nodes; node++) {
      for (int k = 0; k < degree; k++) {
        ends.add(node);
      }
    }
    boolean[][] joined = new boolean[nodes][nodes];
    List<int[]> edges = new ArrayList<>();
    while (!ends.isEmpty()) {
      int one = ends.remove(ends.size() - 1);
      List<Integer> free = new ArrayList<>();
      for (int k = 0; k < ends.size(); k++) {
        if (ends.get(k) != one && !joined[one][ends.get(k)]) {
          free.add(k);
        }
      }
      if (free.isEmpty()) {
        return null;
      }
      int other = ends.remove((int) free.get(random.nextInt(free.size())));
      joined[one][other] = true;
      joined[other][one] = true;
      edges.add(new int[] {one, other});
    }
    return edges;
  }
}
