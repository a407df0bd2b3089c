package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.NeedsDenseRows;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.kernels.ColumnSorter;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/**
 * Per coordinate, the mean of the node's own value and its neighbours', without the b least and the
 * b greatest of these. Any thread.
 */
@Plugin(
    name = "trim",
    aliases = "bridge-t",
    summary = "per coordinate, the mean without the b least and greatest of the neighbours' values",
    paper =
        "Fang, Yang, Bajwa 2022, BRIDGE, IEEE Transactions on Signal and Information Processing")
@NeedsDenseRows
@KeepsOutliers(onlyAtZeroF = true)
public final class Trim implements MixingRule {
  private static final int BLOCK = 256;

  private final boolean pooled;
  private final ColumnSorter sorter =
      new ColumnSorter((sorted, f, out, at) -> {
        int cut = Math.min(f, (sorted.count() - 1) / 2);
        sorted.mean(cut, sorted.count() - cut, out, at);
      });

  /**
   * @param pooled whether the node's own value may be left out too
   */
  public Trim(
      @Arg(
              name = "pooled",
              value = "false",
              help = "whether the node's own value may be left out too")
          boolean pooled) {
    this.pooled = pooled;
  }

  @Override
  public void mix(Neighbourhood seen, float[] out) {
    int rows = seen.count() + (pooled ? 1 : 0);
    int byzantine = Math.min(seen.byzantine(), (rows - 1) / 2);
    if (seen.count() == 0) {
      System.arraycopy(seen.own(), 0, out, 0, out.length);
      return;
    }
    float[][] all = new float[rows][];
    Arrays.setAll(all, k -> k < seen.count() ? seen.message(k) : seen.own());
    sorter.combine(all, byzantine, out);
    if (!pooled) {
      join(seen.own(), rows - 2 * byzantine, out);
    }
  }

  /**
   * Lets the node's own values join a mean of {@code kept} others, in double so that nothing
   * overflows.
   */
  private static void join(float[] own, double kept, float[] mean) {
    double[] others = new double[BLOCK];
    double[] mine = new double[BLOCK];
    for (int from = 0; from < mean.length; from += BLOCK) {
      int length = Math.min(BLOCK, mean.length - from);
      Vectors.widen(mean, from, others, length);
      Vectors.widen(own, from, mine, length);
      for (int k = 0; k < length; k++) {
        others[k] = (kept * others[k] + mine[k]) / (kept + 1);
      }
      Vectors.narrow(others, mean, from, length);
    }
  }

  @Override
  public boolean stands(int degree, int byzantine) {
    return degree + (pooled ? 1 : 0) > 2 * byzantine;
  }
}
