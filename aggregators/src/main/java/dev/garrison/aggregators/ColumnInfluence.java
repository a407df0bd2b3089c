package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.RowGroups;
import dev.garrison.aggregators.space.ColumnStatistic;
import dev.garrison.aggregators.space.Row;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * The {@link Influence} of rows under a coordinate-wise rule: their mean weight over the columns.
 *
 * <p>Formula: a column's sorted values lie side by side, each as wide as its worker's weight. The
 * rule keeps an interval of them, and a value counts with its part of that interval.
 *
 * <p>Equal values share their parts. Non-finite values have none, and each spends one of the f.
 * Columns on which all rows agree say nothing, and are left out. Cost: of more than {@value
 * #COLUMNS} columns, that many are drawn anew at each step.
 */
enum ColumnInfluence {
  ALL,
  MEDIAN,
  TRIMMED,
  NEAR_MEDIAN,
  NEAR_UPPER_MEDIAN,
  NEAR_TRIMMED;

  private static final int COLUMNS = 32;

  /** Returns the influence under a statistic. */
  static ColumnInfluence under(ColumnStatistic statistic) {
    return switch (statistic) {
      case MEAN -> ALL;
      case MEDIAN -> MEDIAN;
      case TRIMMED_MEAN -> TRIMMED;
      case NEAR_MEDIAN -> NEAR_MEDIAN;
      case NEAR_UPPER_MEDIAN -> NEAR_UPPER_MEDIAN;
      case NEAR_TRIMMED_MEAN -> NEAR_TRIMMED;
    };
  }

  /** The weight of each row, if all workers weigh the same. */
  double[] of(Row[] rows, int f, long step) {
    return of(rows, Influence.equal(rows.length), f, step);
  }

  /** The weight of each row, given the weight of its worker. */
  double[] of(Row[] rows, double[] widths, int f, long step) {
    float[][][] alone =
        Arrays.stream(sample(rows, step)).map(row -> new float[][] {row}).toArray(float[][][]::new);
    return ofGroups(alone, widths, f);
  }

  /** The weight of each row, if the rule sees the means of groups of them. */
  double[] ofMeans(Row[] rows, int[][] groups, int f, long step) {
    float[][][] sampled = RowGroups.rows(sample(rows, step), groups);
    return Influence.throughMeans(
        rows, groups, ofGroups(sampled, Influence.equal(groups.length), f));
  }

  /** Returns the rows at the step's columns. */
  private static float[][] sample(Row[] rows, long step) {
    int d = rows[0].dimension();
    SplittableRandom random = new SplittableRandom(step);
    int[] columns = new int[Math.min(d, COLUMNS)];
    Arrays.setAll(columns, k -> d <= COLUMNS ? k : random.nextInt(d));
    return rows[0].space().gather(rows, columns);
  }

  private double[] ofGroups(float[][][] groups, double[] widths, int f) {
    double[] sums = new double[groups.length];
    double[] values = new double[groups.length];
    boolean differ = false;
    for (int column = 0; column < groups[0][0].length; column++) {
      boolean agree = true;
      for (int g = 0; g < groups.length; g++) {
        values[g] = meanOfFinite(groups[g], column);
        agree &= values[g] == values[0];
      }
      if (!agree) {
        differ = true;
        add(values, widths, f, sums);
      }
    }
    return differ ? sums : widths;
  }

  /** NaN without a finite value; never −0. */
  private static double meanOfFinite(float[][] rows, int column) {
    double sum = 0;
    int count = 0;
    for (float[] row : rows) {
      if (Float.isFinite(row[column])) {
        sum += row[column];
        count++;
      }
    }
    return sum / count;
  }

  private void add(double[] values, double[] widths, int declaredF, double[] sums) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int n = sorted.length;
    while (n > 0 && Double.isNaN(sorted[n - 1])) {
      n--;
    }
    if (n == 0) {
      return;
    }
    // The search finds the same place for equal values, which so form one block
    int[] places = new int[values.length];
    double[] borders = new double[n + 1];
    double[] present = new double[values.length];
    for (int i = 0; i < values.length; i++) {
      places[i] = Arrays.binarySearch(sorted, 0, n, values[i]);
      if (places[i] >= 0) {
        borders[places[i] + 1] += widths[i];
        present[i] = widths[i];
      }
    }
    for (int k = 0; k < n; k++) {
      borders[k + 1] += borders[k];
    }
    Interval kept =
        kept(sorted, n, Math.max(0, declaredF - (values.length - n)), present, borders[n]);
    for (int i = 0; i < values.length; i++) {
      if (places[i] >= 0) {
        double from = borders[places[i]];
        double to = borders[places[i] + 1];
        sums[i] += kept.shareWithin(from, to) * widths[i] / (to - from);
      }
    }
  }

  private record Interval(double from, double to) {
    double shareWithin(double low, double high) {
      double overlap = Math.min(to, high) - Math.max(from, low);
      return overlap > 0 ? overlap / (to - from) : 0;
    }
  }

  private Interval kept(double[] sorted, int n, int f, double[] widths, double total) {
    return switch (this) {
      case ALL -> new Interval(0, total);
      // Widths are whole numbers, so this covers two values only if the middle is between them
      case MEDIAN -> new Interval((total - 1) / 2, (total + 1) / 2);
      case TRIMMED -> {
        Arrays.sort(widths);
        double cut = sum(widths, widths.length - f, widths.length);
        yield new Interval(cut, total - cut);
      }
      case NEAR_MEDIAN -> nearest(sorted, n, f, (sorted[(n - 1) / 2] + sorted[n / 2]) / 2);
      case NEAR_UPPER_MEDIAN -> nearest(sorted, n, f, sorted[n / 2]);
      case NEAR_TRIMMED -> nearest(sorted, n, f, sum(sorted, f, n - f) / (n - 2 * f));
    };
  }

  private static Interval nearest(double[] sorted, int n, int f, double centre) {
    int from = 0;
    while (from < f && centre - sorted[from] > sorted[from + n - f] - centre) {
      from++;
    }
    return new Interval(from, from + n - f);
  }

  private static double sum(double[] values, int from, int to) {
    double sum = 0;
    for (int k = from; k < to; k++) {
      sum += values[k];
    }
    return sum;
  }
}
