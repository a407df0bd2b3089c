package dev.garrison.data.statistics;

import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Estimates how much of a label's variation one column explains, in any functional form: the rows
 * are sorted by the column, and neighbours' labels are compared with those of arbitrary pairs. The
 * result is near 0 for an unrelated column, and near 1 for one that determines the label. Real
 * labels count by their ranks, so that no outlier decides. Immutable.
 */
public final class Dependence {
  /** With less, agreement may be chance. For two classes, it takes about four rows of the rarer. */
  private static final double LEAST_EXPECTED = 7;

  private final int[] rows;
  private final int[] ranks;
  private final boolean classes;

  /**
   * Looks at no more than {@code most} rows, in a fixed random order, since files may be sorted.
   */
  public Dependence(int size, IntToDoubleFunction label, boolean classes, int most) {
    this.classes = classes;
    int[] all = IntStream.range(0, size).toArray();
    Draws.shuffle(all, new Seed(0).random());
    rows = Arrays.copyOf(all, Math.min(size, most));
    ranks = ranks(label);
  }

  /** Looks at all of these labels. */
  public static Dependence of(double[] labels, boolean classes) {
    return new Dependence(labels.length, k -> labels[k], classes, labels.length);
  }

  /** Returns the rows that it looks at. */
  public int[] rows() {
    return rows.clone();
  }

  /** Equal values have equal ranks, and NaN comes last. */
  private int[] ranks(IntToDoubleFunction column) {
    double[] values = IntStream.of(rows).mapToDouble(column).toArray();
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return DoubleStream.of(values).mapToInt(value -> Arrays.binarySearch(sorted, value)).toArray();
  }

  /** For a column in which close values are alike. */
  public double onNumbers(IntToDoubleFunction column) {
    return on(ranks(column), false);
  }

  /** For a column in which only equal values are alike; 0 if few values recur. */
  public double onCategories(IntToDoubleFunction column) {
    return on(ranks(column), true);
  }

  private double on(int[] values, boolean tiesOnly) {
    int[] order =
        IntStream.range(0, rows.length)
            .mapToLong(i -> (long) values[i] << Integer.SIZE | i)
            .sorted()
            .mapToInt(key -> (int) key)
            .toArray();
    int[] counts = new int[rows.length];
    int pairs = 0;
    double observed = 0;
    for (int i = 1; i < order.length; i++) {
      if (!tiesOnly || values[order[i]] == values[order[i - 1]]) {
        double difference = ranks[order[i]] - ranks[order[i - 1]];
        observed += classes ? Math.abs(Math.signum(difference)) : difference * difference;
        counts[ranks[order[i]]]++;
        pairs++;
      }
    }
    double expected = 3 * pairs < rows.length ? 0 : pairs * meanDifference(counts, pairs);
    return expected < LEAST_EXPECTED ? 0 : 1 - observed / expected;
  }

  /** Of two independent labels: the Gini impurity, or twice the variance. */
  private double meanDifference(int[] counts, int total) {
    double equal = 0;
    double mean = 0;
    double square = 0;
    for (int rank = 0; rank < counts.length; rank++) {
      double share = (double) counts[rank] / total;
      equal += share * share;
      mean += share * rank;
      square += share * rank * rank;
    }
    return classes ? 1 - equal : 2 * (square - mean * mean);
  }
}
