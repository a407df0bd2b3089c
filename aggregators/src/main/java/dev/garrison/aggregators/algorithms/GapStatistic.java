package dev.garrison.aggregators.algorithms;

import com.google.common.math.Stats;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Decides between one cluster of numbers and two (Tibshirani, Walther, Hastie 2001). Any thread.
 */
public final class GapStatistic {
  private static final int REFERENCES = 10;

  private GapStatistic() {}

  /**
   * The smallest value of the upper cluster; infinite if there is one cluster.
   *
   * @param random draws the uniform samples that the values are compared with
   */
  public static double upperCluster(double[] values, SplittableRandom random) {
    double[] sorted = Arrays.stream(values).sorted().toArray();
    int n = sorted.length;
    if (n < 3 || sorted[0] == sorted[n - 1]) {
      return Double.POSITIVE_INFINITY;
    }
    double one = 0;
    double two = 0;
    double[] logs = new double[REFERENCES];
    for (int k = 0; k < REFERENCES; k++) {
      double[] uniform = random.doubles(n).sorted().toArray();
      double within = within(uniform, bestCut(uniform));
      one += scatter(uniform, 0, n);
      two += within;
      logs[k] = StrictMath.log(within);
    }
    double slack =
        Math.sqrt(1 + 1.0 / REFERENCES) * Math.sqrt(scatter(logs, 0, REFERENCES) / REFERENCES);
    int cut = bestCut(sorted);
    // The values' scale is on both sides
    return StrictMath.log(one / scatter(sorted, 0, n))
            < StrictMath.log(two / within(sorted, cut)) - slack
        ? sorted[cut]
        : Double.POSITIVE_INFINITY;
  }

  private static int bestCut(double[] sorted) {
    return 1
        + KrumScores.least(
            IntStream.range(1, sorted.length).mapToDouble(cut -> within(sorted, cut)).toArray(), 1)[
            0];
  }

  private static double within(double[] sorted, int cut) {
    return scatter(sorted, 0, cut) + scatter(sorted, cut, sorted.length);
  }

  private static double scatter(double[] values, int from, int to) {
    return (to - from) * Stats.of(Arrays.copyOfRange(values, from, to)).populationVariance();
  }
}
