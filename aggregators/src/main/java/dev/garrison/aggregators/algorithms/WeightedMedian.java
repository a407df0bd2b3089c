package dev.garrison.aggregators.algorithms;

import dev.garrison.aggregators.kernels.Ranks;
import java.util.Arrays;

/** The middle of a few numbers that count differently. */
public final class WeightedMedian {
  private WeightedMedian() {}

  /**
   * The least value such that it and those below it have at least half of the weight.
   *
   * @param values at least one, no NaN
   * @param weights as many, each at least 1, with a sum of at most 2⁵³
   */
  public static double lower(double[] values, long[] weights) {
    int[] sorted = Ranks.ascending(values.length, i -> values[i]);
    long total = Arrays.stream(weights).sum();
    long below = 0;
    int at = 0;
    while (2 * (below + weights[sorted[at]]) < total) {
      below += weights[sorted[at++]];
    }
    return values[sorted[at]];
  }
}
