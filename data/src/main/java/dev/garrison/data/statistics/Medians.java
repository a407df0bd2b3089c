package dev.garrison.data.statistics;

import com.google.common.math.Quantiles;
import java.util.Arrays;
import java.util.stream.DoubleStream;

/** Finds medians by sorting. Guava's selection takes quadratic time if most values are equal. */
public final class Medians {
  private Medians() {}

  /**
   * Returns the median as Guava defines it, which is NaN if any value is. Returns 0 for no value.
   */
  public static double of(DoubleStream values) {
    double[] all = values.sorted().toArray();
    if (all.length == 0) {
      return 0;
    }
    return Double.isNaN(all[all.length - 1])
        ? Double.NaN
        : Quantiles.median()
            .compute(Arrays.copyOfRange(all, (all.length - 1) / 2, all.length / 2 + 1));
  }
}
