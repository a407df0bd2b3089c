package dev.garrison.attacks;

import dev.garrison.aggregators.algorithms.ColumnSample;
import dev.garrison.aggregators.kernels.LargestValues;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.Seed;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * The few coordinates on which a sparse attack is bold. The paper finds them by pruning the model.
 *
 * @param share of all coordinates; at least one is taken
 * @param choice which ones
 * @param scale deviations by which they move
 * @param sign which way all coordinates move
 */
public record SparseMask(
    @Arg(
            name = "share",
            value = "0.005",
            min = 0,
            max = 1,
            help = "share of the coordinates in the mask")
        double share,
    @Arg(
            name = "mask",
            value = "spread",
            help = "those of greatest deviation, of greatest absolute mean, or drawn once")
        Choice choice,
    @Arg(name = "scale", value = "1.5", help = "deviations away from the mean, in the mask")
        double scale,
    @Arg(name = "sign", value = "one", help = "one: downwards; mean: towards zero") Way sign) {
  /** Which coordinates. */
  public enum Choice {
    SPREAD,
    MEAN,
    RANDOM
  }

  /** Which way. */
  public enum Way {
    ONE,
    MEAN
  }

  void choose(HonestSpread spread, Seed seed, BitSet mask) {
    int d = spread.mean().length;
    int count = Math.max(1, (int) (share * d));
    mask.clear();
    switch (choice) {
      case SPREAD -> LargestValues.find(spread.deviation(), count, mask::set);
      case MEAN -> LargestValues.find(spread.mean(), count, mask::set);
      case RANDOM ->
          IntStream.of(new ColumnSample().draw(seed.derive("mask").random(), d, count))
              .forEach(mask::set);
    }
  }

  /** One deviation at a coordinate, with its sign. */
  double unit(HonestSpread spread, int c) {
    return spread.deviation()[c] * (sign == Way.MEAN ? Math.signum(spread.mean()[c]) : 1);
  }

  void forge(HonestSpread spread, BitSet mask, double z, float[][] forged) {
    for (int c = 0; c < forged[0].length; c++) {
      forged[0][c] = (float) (spread.mean()[c] - unit(spread, c) * (mask.get(c) ? scale : z));
    }
    ForgedRows.copyFirst(Row.ofEach(forged));
  }
}
