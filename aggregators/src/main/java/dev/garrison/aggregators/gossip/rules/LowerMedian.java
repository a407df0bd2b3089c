package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.NeedsDenseRows;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.kernels.ColumnSorter;
import dev.garrison.core.Plugin;

/**
 * The median of each coordinate over a node's model and its neighbours'. Of two middle values it
 * takes the lower one, as PyTorch and so the published comparisons do; {@code robust,rule:median}
 * takes their mean. Any thread.
 */
@Plugin(
    name = "lower-median",
    summary = "per coordinate, the median; of two middle values the lower one",
    paper = "Wu, Chen, Ling 2023, IOS, IEEE Transactions on Signal Processing")
@NeedsDenseRows
public final class LowerMedian implements MixingRule {
  private final ColumnSorter sorter =
      new ColumnSorter((sorted, f, out, at) ->
          sorted.mean((sorted.count() - 1) / 2, (sorted.count() + 1) / 2, out, at));

  @Override
  public void mix(Neighbourhood seen, float[] out) {
    sorter.combine(seen.rows(), 0, out);
  }
}
