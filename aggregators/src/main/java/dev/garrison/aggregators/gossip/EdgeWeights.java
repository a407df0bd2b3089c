package dev.garrison.aggregators.gossip;

import java.util.stream.IntStream;

/**
 * How much each node gives on its neighbours' models: a matrix W ≥ 0 whose rows sum to 1.
 * Immutable, any thread.
 */
public final class EdgeWeights {
  /** How it is made. */
  public enum Kind {
    /** 1/(1 + the greater of the two degrees): symmetric, so that the nodes' mean is kept. */
    METROPOLIS,

    /** 1/(1 + own degree): all messages count the same. */
    UNIFORM,
    /** 1/(1 + the greatest degree in the graph) on every edge: symmetric, too. */
    CONSTANT
  }

  private final double[][] matrix;

  /**
   * @param lazy whether nodes keep at least half of their own model
   */
  public EdgeWeights(PeerGraph graph, Kind kind, boolean lazy) {
    int nodes = graph.nodes();
    matrix = new double[nodes][nodes];
    double leastOwn = 1;
    int greatest = IntStream.range(0, nodes).map(graph::degree).max().orElse(0);
    for (int i = 0; i < nodes; i++) {
      double own = 1;
      for (int j : graph.neighbours().get(i).asList()) {
        int degree =
            switch (kind) {
              case METROPOLIS -> Math.max(graph.degree(i), graph.degree(j));
              case UNIFORM -> graph.degree(i);
              case CONSTANT -> greatest;
            };
        matrix[i][j] = 1.0 / (1 + degree);
        own -= matrix[i][j];
      }
      matrix[i][i] = own;
      leastOwn = Math.min(leastOwn, own);
    }
    if (lazy) {
      for (int i = 0; i < nodes; i++) {
        for (int j = 0; j < nodes; j++) {
          double more = i == j ? 1 - leastOwn : 0;
          matrix[i][j] = (matrix[i][j] + more) / (2 - leastOwn);
        }
      }
    }
  }

  /**
   * Weights of one's own.
   *
   * @param matrix W, whose rows sum to 1; not modified afterwards
   */
  public EdgeWeights(double[][] matrix) {
    this.matrix = matrix;
  }

  /** W_ij: what node i gives on node j, or on itself. */
  public double of(int i, int j) {
    return matrix[i][j];
  }
}
