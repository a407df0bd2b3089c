package dev.garrison.aggregators.gossip;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Nodes send their models, and mix those of their neighbours into their own. Any thread: several
 * nodes mix at a time.
 */
public non-sealed interface MixingRule extends PeerAlgorithm {
  /**
   * Mixes.
   *
   * @param seen what a node hears in a round; not modified
   * @param out the node's next model, length d; none of the rows seen
   */
  void mix(Neighbourhood seen, float[] out);

  /**
   * Mixes for several nodes in parallel, with the bits that {@link #mix} gives each.
   *
   * @param seen what each of them hears; not modified
   * @param out their next models, in the same order; none of the rows that any of them sees
   */
  default void mixAll(List<Neighbourhood> seen, List<float[]> out) {
    IntStream.range(0, seen.size()).parallel().forEach(k -> mix(seen.get(k), out.get(k)));
  }

  /**
   * Whether {@link #mix} is exactly that of the rule {@code gossip}. A trainer may then mix all
   * nodes in one pass, without calling it.
   */
  default boolean isWeightedMean() {
    return false;
  }

  /** Whether the rule makes sense where a node hears one neighbour at a time. */
  default boolean hearsOneAtATime() {
    return false;
  }

  /**
   * Whether a node with so many neighbours stands b Byzantine ones.
   *
   * @param degree number of neighbours
   */
  default boolean stands(int degree, int byzantine) {
    return degree >= 2 * byzantine;
  }
}
