package dev.garrison.aggregators.kernels;

import java.util.Arrays;

/**
 * Some columns with the values of each in increasing order: what a {@link ColumnSorter.Combiner}
 * makes its result from. Values are numbered from 0, the least, to {@link #count} − 1. One thread.
 */
public final class SortedColumns {
  private final int[][] keys;
  private final int[] ignored;
  private final float[] centre;
  private final float[] best;
  private int length;
  private int count;
  private int level;

  SortedColumns(int[][] keys, int[] ignored, int width) {
    this.keys = keys;
    this.ignored = ignored;
    this.centre = new float[width];
    this.best = new float[width];
  }

  /**
   * Shows the columns at which {@code ignored} holds {@code level}; results elsewhere mean nothing.
   */
  void show(int newLength, int newCount, int newLevel) {
    length = newLength;
    count = newCount;
    level = newLevel;
  }

  /** Number of values at each coordinate. */
  public int count() {
    return count;
  }

  /**
   * Mean of values {@code first} … {@code last} − 1 of each column: the float sum from the least
   * up, divided by their number; in double where that overflows.
   *
   * @param out elements from {@code at} on are written
   */
  public void mean(int first, int last, float[] out, int at) {
    Kernels kernels = Vectors.kernelsForColumns(length);
    kernels.decode(keys[first], out, at, length);
    for (int i = first + 1; i < last; i++) {
      kernels.addDecoded(keys[i], out, at, length);
    }
    divide(out, at, last - first);
    if (!kernels.allFinite(out, at, at + length)) {
      for (int k = 0; k < length; k++) {
        if (overflowed(out, at, k)) {
          double sum = 0;
          for (int i = first; i < last; i++) {
            sum += Kernels.value(keys[i][k]);
          }
          out[at + k] = (float) (sum / (last - first));
        }
      }
    }
  }

  /** The median: the middle value, or the mean of the two middle ones. */
  public void median(float[] out, int at) {
    mean((count - 1) / 2, count / 2 + 1, out, at);
  }

  /** The median, but of two middle values the greater. */
  public void upperMedian(float[] out, int at) {
    mean(count / 2, count / 2 + 1, out, at);
  }

  /**
   * Mean of the {@code m} values nearest a centre, of two equally near ones the lesser first.
   * Distances are compared in float.
   *
   * <p>The m nearest of sorted values are neighbours. Of values i, i + m, i + 2m, … exactly one is
   * among them, the nearest, so that m choices give them all without searching.
   *
   * @param m 1 … {@link #count}
   * @param out from {@code at} on: the centres, then the means
   */
  public void meanNearest(int m, float[] out, int at) {
    Kernels kernels = Vectors.kernelsForColumns(length);
    System.arraycopy(out, at, centre, 0, length);
    Arrays.fill(out, at, at + length, -0f);
    for (int i = 0; i < m; i++) {
      if (i + m >= count) {
        kernels.addDecoded(keys[i], out, at, length);
        continue;
      }
      kernels.decode(keys[i], best, 0, length);
      for (int j = i + m; j < count; j += m) {
        kernels.keepNearer(best, keys[j], centre, length);
      }
      kernels.add(best, 0, out, at, length);
    }
    divide(out, at, m);
    if (!kernels.allFinite(out, at, at + length)) {
      for (int k = 0; k < length; k++) {
        if (overflowed(out, at, k)) {
          out[at + k] = meanNearestInDouble(m, k);
        }
      }
    }
  }

  private float meanNearestInDouble(int m, int column) {
    double sum = 0;
    for (int i = 0; i < m; i++) {
      float nearest = Kernels.value(keys[i][column]);
      for (int j = i + m; j < count; j += m) {
        float candidate = Kernels.value(keys[j][column]);
        if (candidate - centre[column] < centre[column] - nearest) {
          nearest = candidate;
        }
      }
      sum += nearest;
    }
    return (float) (sum / m);
  }

  private void divide(float[] out, int at, int n) {
    if (n > 1) {
      RowMeans.divide(out, at, at + length, n);
    }
  }

  private boolean overflowed(float[] out, int at, int column) {
    return ignored[column] == level && !Float.isFinite(out[at + column]);
  }
}
