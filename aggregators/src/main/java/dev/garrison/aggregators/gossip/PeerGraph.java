package dev.garrison.aggregators.gossip;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.graph.Traverser;
import dev.garrison.aggregators.Indices;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Which nodes talk to each other: a connected graph without directions. Immutable, any thread.
 *
 * @param neighbours for each node the ids of its neighbours, increasing
 * @param slots for each of them the local step of a round, from 0, after which the node begins an
 *     exchange with it; empty if the graph has no plan
 */
public record PeerGraph(List<Indices> neighbours, List<Indices> slots) {
  /** A graph without a plan of exchanges. */
  public PeerGraph(List<Indices> neighbours) {
    this(neighbours, ImmutableList.of());
  }

  /**
   * Checks that edges go both ways and lead to other nodes, and that there is a way between any
   * two.
   */
  public PeerGraph {
    neighbours = List.copyOf(neighbours);
    slots = List.copyOf(slots);
    for (int node = 0; node < neighbours.size(); node++) {
      for (int other : neighbours.get(node).asList()) {
        if (other < 0 || other >= neighbours.size() || other == node) {
          throw new IllegalArgumentException(
              "node %d: expected neighbours among the %d other nodes, got %d"
                  .formatted(node, neighbours.size() - 1, other));
        }
        if (!neighbours.get(other).contains(node)) {
          throw new IllegalArgumentException(
              "node %d has the neighbour %d, which does not have it".formatted(node, other));
        }
      }
    }
  }

  /**
   * A graph from its edges.
   *
   * @param edges pairs of different nodes; one given twice counts once
   * @throws IllegalArgumentException if it is not connected
   */
  public static PeerGraph of(int nodes, List<int[]> edges) {
    List<BitSet> all = new ArrayList<>();
    IntStream.range(0, nodes).forEach(node -> all.add(new BitSet()));
    for (int[] edge : edges) {
      all.get(edge[0]).set(edge[1]);
      all.get(edge[1]).set(edge[0]);
    }
    PeerGraph graph =
        new PeerGraph(
            all.stream()
                .map(ids -> Indices.copyOf(ids.stream()))
                .collect(ImmutableList.toImmutableList()));
    BitSet everybody = new BitSet();
    everybody.set(0, nodes);
    graph.refuseParts(everybody, "the graph");
    return graph;
  }

  /**
   * The same with a plan in which no node has two exchanges after one local step, as far as there
   * are enough steps: each end begins one exchange per edge and round.
   *
   * @param localSteps K in a round
   */
  public PeerGraph withSlots(int localSteps) {
    int[][] busy = new int[nodes()][localSteps];
    ImmutableList.Builder<Indices> all = ImmutableList.builder();
    for (int node = 0; node < nodes(); node++) {
      IntStream.Builder own = IntStream.builder();
      for (int other : neighbours.get(node).asList()) {
        int best = 0;
        for (int slot = 1; slot < localSteps; slot++) {
          if (busy[node][slot] + busy[other][slot] < busy[node][best] + busy[other][best]) {
            best = slot;
          }
        }
        busy[node][best]++;
        busy[other][best]++;
        own.add(best);
      }
      all.add(Indices.copyOf(own.build()));
    }
    return new PeerGraph(neighbours, all.build());
  }

  /** Number n of nodes. */
  public int nodes() {
    return neighbours.size();
  }

  /** Number of a node's neighbours. */
  public int degree(int node) {
    return neighbours.get(node).length();
  }

  /**
   * Refuses a graph in which some nodes have no way to each other over nodes of their kind.
   *
   * @param some the nodes; without all others
   * @param what they are, for the message
   */
  public void refuseParts(BitSet some, String what) {
    BitSet reached = new BitSet();
    int first = some.nextSetBit(0);
    if (first < 0) {
      return;
    }
    Traverser.<Integer>forGraph(node -> Iterables.filter(neighbours.get(node).asList(), some::get))
        .breadthFirst(first)
        .forEach(reached::set);
    if (!reached.equals(some)) {
      BitSet apart = (BitSet) some.clone();
      apart.andNot(reached);
      throw new IllegalArgumentException(
          "%s is not connected: there is no way from %s to %s; take one with more edges, or another --seed if it is drawn"
              .formatted(what, reached, apart));
    }
  }
}
