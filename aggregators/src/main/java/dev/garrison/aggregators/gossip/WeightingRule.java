package dev.garrison.aggregators.gossip;

import java.util.ArrayList;
import java.util.List;

/**
 * A rule that only decides how much each message counts: the next model is a {@link Mixture}. Nodes
 * in one process then share their distances, and all mix in one pass over the models. Any thread.
 */
public interface WeightingRule extends MixingRule {
  /**
   * Weighs the messages.
   *
   * @param seen what a node hears in a round; not modified
   * @return a finite share for each message; what they leave of 1 stays with the node's own model
   */
  double[] shares(Neighbourhood seen);

  @Override
  default void mix(Neighbourhood seen, float[] out) {
    new Mixture(seen, shares(seen)).write(out);
  }

  @Override
  default void mixAll(List<Neighbourhood> seen, List<float[]> out) {
    if (seen.isEmpty()) {
      return;
    }
    Neighbourhood.measureTogether(seen);
    List<Mixture> mixtures = new ArrayList<>();
    // The first goes alone: it measures what all share, and needs the other threads for that
    mixtures.add(new Mixture(seen.get(0), shares(seen.get(0))));
    mixtures.addAll(
        seen.subList(1, seen.size()).parallelStream()
            .map(one -> new Mixture(one, shares(one)))
            .toList());
    Mixture.writeAll(mixtures, out);
  }
}
