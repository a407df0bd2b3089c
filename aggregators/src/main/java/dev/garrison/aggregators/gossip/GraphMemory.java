package dev.garrison.aggregators.gossip;

import dev.garrison.core.UserException;

/** Refuses a graph of peers that cannot fit into the Java heap, before it is built. */
public final class GraphMemory {
  /** A pair in a list, and an id at each end. */
  private static final int EDGE_BYTES = 36;

  private static final double MIB = 1 << 20;

  private GraphMemory() {}

  /**
   * Compares the least that a run needs with the heap's limit.
   *
   * @param nodes number n; their {@link EdgeWeights} are an n × n matrix
   * @param edges as many as are certain
   * @param parameters of all models in this process together, as many as are certain
   * @throws UserException if they cannot fit
   */
  public static void check(int nodes, long edges, long parameters) {
    double need =
        (double) Double.BYTES * nodes * nodes
            + (double) EDGE_BYTES * edges
            + (double) Float.BYTES * parameters;
    long limit = Runtime.getRuntime().maxMemory();
    if (need > limit) {
      throw new UserException(
          "%d peers do not fit into memory: their graph and models take at least %d MiB of the Java heap, and it may have %d; lower --nb-workers, or allow more with -Xmx in GARRISON_JAVA_OPTS"
              .formatted(nodes, Math.round(need / MIB), Math.round(limit / MIB)));
    }
  }
}
