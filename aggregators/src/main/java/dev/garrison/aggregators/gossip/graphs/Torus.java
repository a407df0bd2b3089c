package dev.garrison.aggregators.gossip.graphs;

import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.ArrayList;
import java.util.List;

/**
 * Nodes in rows and columns, each with four neighbours; the last row touches the first, and so do
 * the columns. Immutable, any thread.
 */
@Plugin(name = "torus", summary = "a grid that wraps around: four neighbours each")
public final class Torus implements Topology {
  private static final int LEAST = 3;

  private final int rows;

  /**
   * @param rows at least 3
   */
  public Torus(
      @Arg(name = "rows", value = "3", min = LEAST, help = "number of rows of nodes") int rows) {
    this.rows = rows;
  }

  @Override
  public PeerGraph connect(int nodes, Seed seed) {
    int columns = nodes / rows;
    if (nodes % rows != 0 || columns < LEAST) {
      throw new IllegalArgumentException(
          "torus: %d rows need a multiple of that many nodes, at least %d, got %d"
              .formatted(rows, LEAST * rows, nodes));
    }
    List<int[]> edges = new ArrayList<>();
    for (int node = 0; node < nodes; node++) {
      int row = node / columns;
      edges.add(new int[] {node, row * columns + (node + 1 - row * columns) % columns});
      edges.add(new int[] {node, (node + columns) % nodes});
    }
    return PeerGraph.of(nodes, edges);
  }
}
