package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.kernels.Ranks;
import java.util.stream.IntStream;

/** What several rules need to find the messages' shares. */
final class Shares {
  private Shares() {}

  /** The messages' numbers by distance from the node's own model, the nearest first. */
  static int[] nearestFirst(Neighbourhood seen) {
    return Ranks.ascending(seen.count(), seen::distance);
  }

  /** The weight that a node gives on its own model. */
  static double own(Neighbourhood seen) {
    return 1 - IntStream.range(0, seen.count()).mapToDouble(seen::weight).sum();
  }
}
