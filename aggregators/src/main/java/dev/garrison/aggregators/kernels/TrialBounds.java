package dev.garrison.aggregators.kernels;

import java.util.Arrays;

/**
 * The (f + 1)-th least and greatest value of each column, among h fixed rows and b copies of a row
 * x that changes.
 *
 * <p>Formula: if v_0 ≤ … ≤ v_{h−1} are the fixed values, and v is −∞ before them and +∞ after them,
 * value k of all is x clamped between v_{k−b} and v_k. So only the fixed rows are sorted, once.
 * Keeps four vectors.
 */
final class TrialBounds {
  private final ColumnSorter sorter = new ColumnSorter((sorted, f, out, at) -> note(sorted, at));
  private float[][] limits = new float[4][0];
  private int[] ranks = {};

  /** Sorts the fixed rows, which are finite. One thread at a time. */
  void prepare(float[][] fixed, int copies, int f) {
    int h = fixed.length;
    if (limits[0].length != fixed[0].length) {
      limits = new float[4][fixed[0].length];
    }
    ranks = new int[] {f - copies, f, h - 1 - f, h - 1 - f + copies};
    for (int k = 0; k < ranks.length; k++) {
      if (ranks[k] < 0 || ranks[k] >= h) {
        Arrays.fill(limits[k], ranks[k] < 0 ? Float.NEGATIVE_INFINITY : Float.POSITIVE_INFINITY);
      }
    }
    sorter.combine(fixed, 0, limits[0]);
  }

  private void note(SortedColumns sorted, int column) {
    for (int k = 0; k < ranks.length; k++) {
      if (ranks[k] >= 0 && ranks[k] < sorted.count()) {
        sorted.mean(ranks[k], ranks[k] + 1, limits[k], column);
      }
    }
  }

  /** Writes the bounds of one of the {@link Segments} to the front of two arrays. Any thread. */
  void write(float[] x, int from, int length, float[] low, float[] high) {
    Segments.clampAndProject(x, x, from, limits[0], limits[1], from, low, length);
    Segments.clampAndProject(x, x, from, limits[2], limits[3], from, high, length);
  }
}
