package dev.garrison.aggregators.gossip;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import java.util.Collections;
import java.util.Comparator;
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
    // Short models stay in the cache anyway, and finding their pairs costs more than it saves
    if (seen.isEmpty() || seen.get(0).own().length < ColumnBlocks.COLUMNS) {
      MixingRule.super.mixAll(seen, out);
      return;
    }
    Neighbourhood.measureTogether(seen);
    // One node goes ahead: it measures what all share, and needs the other threads for that
    Neighbourhood ahead = Collections.max(seen, Comparator.comparingInt(Neighbourhood::count));
    Mixture first = new Mixture(ahead, shares(ahead));
    Mixture.writeAll(
        seen.parallelStream()
            .map(one -> one.equals(ahead) ? first : new Mixture(one, shares(one)))
            .toList(),
        out);
  }
}
