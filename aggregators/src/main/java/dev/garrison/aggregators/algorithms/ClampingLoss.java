package dev.garrison.aggregators.algorithms;

import com.google.common.collect.ObjectArrays;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.aggregators.space.Term;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Measures how much of the median row is lost when each column is clamped between its (f + 1)-th
 * least and greatest value. Long rows are measured on a fixed sample of their columns.
 *
 * <p>Hostile rows can only widen the range that the honest rows alone would leave, and a minority
 * cannot supply the median. So with at least 2f + 1 honest rows, neither figure exceeds the
 * greatest that one of them has among honest rows alone. Hostile rows can lower both to zero.
 *
 * @param removed the norm of what clamping removes from a row, divided by the row's norm
 * @param unshared the share of a row's squared norm in columns where at most f rows reach a tenth
 *     of its magnitude. Unlike {@code removed}, it stays low for rows that are merely noisy
 */
public record ClampingLoss(double removed, double unshared) {
  /** A loss above this share counts as most of a row. */
  public static final double MAX_SHARE = 0.5;

  private static final int MAX_VALUES = 1 << 20;
  private static final int MIN_COLUMNS = 4096;
  private static final double UNSHARED_FACTOR = 10;

  private static final Map<Integer, Formula> SUMS = new ConcurrentHashMap<>();

  /** Measures rows of equal length. A row that is not finite is left out, and lowers f by one. */
  public static ClampingLoss of(Row[] all, int declaredF) {
    RowSpace space = all.length == 0 ? RowSpace.heap() : all[0].space();
    boolean[] isFinite = space.finite(all);
    Row[] finite =
        IntStream.range(0, all.length)
            .filter(i -> isFinite[i])
            .mapToObj(i -> all[i])
            .toArray(Row[]::new);
    int n = finite.length;
    int f = Math.min(declaredF - (all.length - n), (n - 1) / 2);
    if (f <= 0) {
      return new ClampingLoss(0, 0);
    }
    double[] squared = new double[n];
    double[] removed = new double[n];
    double[] unshared = new double[n];
    float[] values = new float[n];
    float[] magnitudes = new float[n];
    float[][] rows = space.gather(finite, columns(finite));
    for (int column = 0; column < rows[0].length; column++) {
      for (int i = 0; i < n; i++) {
        values[i] = rows[i][column];
        magnitudes[i] = Math.abs(values[i]);
      }
      Arrays.sort(values);
      Arrays.sort(magnitudes);
      for (int i = 0; i < n; i++) {
        double value = rows[i][column];
        double excess = value - Math.min(Math.max(value, values[f]), values[n - f - 1]);
        squared[i] += value * value;
        removed[i] += excess * excess;
        if (Math.abs(value) > UNSHARED_FACTOR * magnitudes[n - f - 1]) {
          unshared[i] += value * value;
        }
      }
    }
    return new ClampingLoss(
        Math.sqrt(medianShare(removed, squared)), medianShare(unshared, squared));
  }

  /**
   * Returns the share of each row that its clamped copy keeps, from 0 to 1. That is the copy's
   * length along the row, divided by the lesser of the row's norm and the median norm. A long row
   * that is cut to the usual length thus counts in full, since it moves the result as far as any
   * other.
   *
   * @param clamped has the same array for a row that was not clamped; all other rows are finite
   */
  public static double[] keptShares(Row[] rows, Row[] clamped) {
    int n = rows.length;
    RowSpace space = rows[0].space();
    // A device reads all columns sooner than it sends a sample
    double[] sums =
        space.isHeap()
            ? sampledSums(rows, clamped)
            : space.totals(
                SUMS.computeIfAbsent(n, ClampingLoss::sums),
                new double[0],
                ObjectArrays.concat(rows, clamped, Row.class));
    double[] norms = Arrays.stream(sums, 0, n).map(Math::sqrt).toArray();
    double[] products = Arrays.copyOfRange(sums, n, 2 * n);
    double median = lowerMedian(Arrays.stream(norms));
    double[] kept = new double[rows.length];
    for (int i = 0; i < rows.length; i++) {
      if (clamped[i].equals(rows[i]) || norms[i] == 0) {
        kept[i] = 1;
      } else if (products[i] > 0) {
        kept[i] = Math.min(1, products[i] / norms[i] / Math.min(norms[i], median));
      }
    }
    return kept;
  }

  /**
   * For n rows and then their clamped copies: each row's square, and then each product with its
   * copy.
   */
  private static Formula sums(int n) {
    List<Term> terms = new ArrayList<>();
    for (int i = 0; i < 2 * n; i++) {
      terms.add(Term.row(i % n).wide().times(Term.row(i)));
    }
    return Formula.of(terms);
  }

  /** Returns the totals of {@link #sums} over a sample of the columns. */
  private static double[] sampledSums(Row[] rows, Row[] clamped) {
    int[] columns = columns(rows);
    double[] sums = new double[2 * rows.length];
    for (int i = 0; i < rows.length; i++) {
      float[] row = rows[i].values();
      float[] copy = clamped[i].values();
      double squared = 0;
      double product = 0;
      for (int column : columns) {
        double value = row[column];
        squared += value * value;
        product += value * copy[column];
      }
      sums[i] = squared;
      sums[rows.length + i] = product;
    }
    return sums;
  }

  /**
   * Draws a column from each of equal stretches, since a fixed stride could follow a matrix's
   * shape.
   */
  private static int[] columns(Row[] rows) {
    long d = rows[0].dimension();
    int[] columns = new int[(int) Math.min(d, Math.max(MIN_COLUMNS, MAX_VALUES / rows.length))];
    SplittableRandom random = new SplittableRandom(0);
    Arrays.setAll(
        columns,
        k ->
            columns.length == d
                ? k
                : (int) ((k * d + Math.floorMod(random.nextLong(), d)) / columns.length));
    return columns;
  }

  private static double medianShare(double[] parts, double[] totals) {
    return lowerMedian(
        IntStream.range(0, parts.length)
            .mapToDouble(i -> totals[i] > 0 ? parts[i] / totals[i] : 0));
  }

  private static double lowerMedian(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    return sorted[(sorted.length - 1) / 2];
  }
}
