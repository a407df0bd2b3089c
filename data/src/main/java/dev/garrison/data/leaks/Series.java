package dev.garrison.data.leaks;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Statistics of a column's values, among which NaN is a missing one. */
final class Series {
  private Series() {}

  /** Ranks from 0 to 1, so that no outlier decides. Ties share their mean, and NaN gets 0.5. */
  static double[] ranks(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int count = sorted.length;
    while (count > 0 && Double.isNaN(sorted[count - 1])) {
      count--;
    }
    double[] middles = new double[count];
    for (int from = 0, to = 0; from < count; from = to) {
      while (to < count && sorted[to] == sorted[from]) {
        to++;
      }
      Arrays.fill(middles, from, to, (from + to) / (2.0 * count));
    }
    double[] ranks = new double[values.length];
    for (int k = 0; k < ranks.length; k++) {
      ranks[k] = Double.isNaN(values[k]) ? 0.5 : middles[Arrays.binarySearch(sorted, values[k])];
    }
    return ranks;
  }

  /** The different values, ascending. */
  static double[] distinct(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int count = 0;
    for (double value : sorted) {
      if (!Double.isNaN(value) && (count == 0 || value > sorted[count - 1])) {
        sorted[count++] = value;
      }
    }
    return Arrays.copyOf(sorted, count);
  }

  static boolean areWhole(double[] values) {
    return DoubleStream.of(values).noneMatch(value -> Math.abs(value % 1) > 0);
  }

  /** The share of steps that do not go against the commoner direction; 1 for sorted values. */
  static double sortedness(double[] values) {
    int up = 0;
    int down = 0;
    for (int k = 1; k < values.length; k++) {
      up += values[k] > values[k - 1] ? 1 : 0;
      down += values[k] < values[k - 1] ? 1 : 0;
    }
    return 1 - Math.min(up, down) / Math.max(1.0, values.length - 1);
  }

  /** Each value less the mean of those in its group. */
  static double[] centred(double[] values, double[] groups) {
    Map<Double, double[]> sums = new HashMap<>();
    double[][] own = new double[values.length][];
    for (int k = 0; k < values.length; k++) {
      own[k] = sums.computeIfAbsent(groups[k], group -> new double[2]);
      own[k][0] += values[k];
      own[k][1]++;
    }
    double[] centred = new double[values.length];
    Arrays.setAll(centred, k -> values[k] - own[k][0] / own[k][1]);
    return centred;
  }

  static double variance(double[] values) {
    double sum = 0;
    double squares = 0;
    for (double value : values) {
      sum += value;
      squares += value * value;
    }
    return (squares - sum * sum / values.length) / values.length;
  }

  /** The variogram: half the mean squared difference between values that are so far apart. */
  static double variogram(double[] values, int lag) {
    return variogram(values, lag, IntStream.range(lag, values.length).toArray());
  }

  /** The same for the pairs that end in some rows. */
  static double variogram(double[] values, int lag, int[] rows) {
    double sum = 0;
    for (int row : rows) {
      double step = values[row] - values[row - lag];
      sum += step * step;
    }
    return sum / (2 * rows.length);
  }

  static long changes(double[] values) {
    return IntStream.range(1, values.length)
        .filter(k -> Double.compare(values[k], values[k - 1]) != 0)
        .count();
  }
}
