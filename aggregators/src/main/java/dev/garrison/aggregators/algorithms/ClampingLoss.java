package dev.garrison.aggregators.algorithms;

import dev.garrison.aggregators.kernels.Vectors;
import java.util.Arrays;
import java.util.SplittableRandom;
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

  /** Measures rows of equal length. A row that is not finite is left out, and lowers f by one. */
  public static ClampingLoss of(float[][] all, int declaredF) {
    float[][] rows = Arrays.stream(all).filter(Vectors::allFinite).toArray(float[][]::new);
    int n = rows.length;
    int f = Math.min(declaredF - (all.length - n), (n - 1) / 2);
    if (f <= 0) {
      return new ClampingLoss(0, 0);
    }
    double[] squared = new double[n];
    double[] removed = new double[n];
    double[] unshared = new double[n];
    float[] values = new float[n];
    float[] magnitudes = new float[n];
    for (int column : columns(rows)) {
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
  public static double[] keptShares(float[][] rows, float[][] clamped) {
    int[] columns = columns(rows);
    double[] norms = new double[rows.length];
    double[] products = new double[rows.length];
    for (int i = 0; i < rows.length; i++) {
      double squared = 0;
      double product = 0;
      for (int column : columns) {
        double value = rows[i][column];
        squared += value * value;
        product += value * clamped[i][column];
      }
      norms[i] = Math.sqrt(squared);
      products[i] = product;
    }
    double median = lowerMedian(Arrays.stream(norms));
    double[] kept = new double[rows.length];
    for (int i = 0; i < rows.length; i++) {
      if (clamped[i] == rows[i] || norms[i] == 0) {
        kept[i] = 1;
      } else if (products[i] > 0) {
        kept[i] = Math.min(1, products[i] / norms[i] / Math.min(norms[i], median));
      }
    }
    return kept;
  }

  /**
   * Draws a column from each of equal stretches, since a fixed stride could follow a matrix's
   * shape.
   */
  private static int[] columns(float[][] rows) {
    long d = rows[0].length;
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
