package dev.garrison.aggregators.kernels;

import java.util.Arrays;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Sorts the values at each coordinate, with their weights, and lets a combiner make one value of
 * them: weighted median and trimmed mean.
 *
 * <p>Non-finite values are ignored at their coordinate; a coordinate without a finite value gives
 * 0. −0 counts as less than +0.
 *
 * <p>Rows are not modified. Any thread; parallel over blocks of columns. Scratch of 64 KiB or so
 * per thread is kept for the next call. Cost for n rows: as {@link ColumnSorter}, each
 * compare-exchange being twice as dear; in all two to three times as much.
 */
public final class WeightedSorter {
  /** Twice the first-level cache, in values with their weights: short columns cost more than it. */
  private static final int CACHE = 8192;

  private final Combiner combiner;
  private final ConcurrentLinkedQueue<Segment> idle = new ConcurrentLinkedQueue<>();

  /**
   * @param combiner makes one value of the sorted ones
   */
  public WeightedSorter(Combiner combiner) {
    this.combiner = combiner;
  }

  /**
   * Makes one value of sorted ones, many columns at a time. Called by several threads at a time.
   */
  @FunctionalInterface
  public interface Combiner {
    /**
     * Combines the values of each column.
     *
     * @param sorted values and weights
     * @param heaviest sum of the f greatest weights of each column's values, f less the ignored
     *     ones
     * @param out elements from {@code at} on are written; where a column has no value they do not
     *     matter
     */
    void combine(WeightedColumns sorted, double[] heaviest, float[] out, int at);
  }

  /**
   * Combines all columns of the rows, in parallel.
   *
   * @param weights of the rows, at least 1, their sum at most 2⁵³
   * @param f how many of the rows may be Byzantine
   */
  public void combine(float[][] rows, long[] weights, int f, float[] out) {
    Weighed weighed = new Weighed(rows, weights, f);
    ColumnBlocks.forEach(
        out.length,
        (from, to, block) -> {
          Segment taken = idle.poll();
          Segment segment =
              taken != null && taken.fits(rows.length) ? taken : new Segment(rows.length);
          for (int at = from; at < to; at += segment.width) {
            segment.combine(weighed, at, Math.min(segment.width, to - at), out);
          }
          idle.offer(segment);
        });
  }

  /** Rows with what is the same for all their columns. */
  private static final class Weighed {
    final float[][] rows;
    final double[] weights;
    final double total;
    final int f;
    final int[] heaviestFirst;

    Weighed(float[][] rows, long[] weights, int f) {
      this.rows = rows;
      this.weights = Arrays.stream(weights).asDoubleStream().toArray();
      this.total = Arrays.stream(weights).sum();
      this.f = f;
      this.heaviestFirst = Ranks.ascending(rows.length, i -> -weights[i]);
    }

    /**
     * Sum of the greatest weights of the values at a column, as many as f less the ignored ones.
     */
    double heaviest(int column, int ignored) {
      double sum = 0;
      int left = f - ignored;
      for (int i = 0; left > 0 && i < rows.length; i++) {
        int row = heaviestFirst[i];
        if (ignored == 0 || Float.isFinite(rows[row][column])) {
          sum += weights[row];
          left--;
        }
      }
      return sum;
    }
  }

  /** A few columns, sorted in the cache. One thread at a time. */
  private final class Segment {
    private final int width;
    private final WeightedColumns sorted;
    private final SortingNetwork network;
    private final double[] heaviest;
    private final int[] ignored;

    Segment(int rows) {
      this.width = Math.max(128, Math.min(512, CACHE / rows / 64 * 64));
      this.sorted = new WeightedColumns(rows, width);
      this.network = new SortingNetwork(rows, 0);
      this.heaviest = new double[width];
      this.ignored = new int[width];
    }

    boolean fits(int rows) {
      return sorted.count() == rows;
    }

    void combine(Weighed weighed, int from, int length, float[] out) {
      sorted.show(weighed.weights, weighed.total, length);
      boolean finite = encode(weighed, from, length);
      Arrays.fill(heaviest, 0, length, weighed.heaviest(from, 0));
      for (int k = 0; !finite && k < length; k++) {
        heaviest[k] = weighed.heaviest(from + k, ignored[k]);
      }
      sorted.sort(network);
      combiner.combine(sorted, heaviest, out, from);
      for (int k = 0; !finite && k < length; k++) {
        out[from + k] = sorted.total(k) == 0 ? 0 : out[from + k];
      }
    }

    /** Whether all values are finite. */
    private boolean encode(Weighed weighed, int from, int length) {
      Arrays.fill(ignored, 0, length, 0);
      boolean finite = true;
      for (int i = 0; i < weighed.rows.length; i++) {
        float[] row = weighed.rows[i];
        sorted.put(i, row, from);
        if (!Vectors.kernels().allFinite(row, from, from + length)) {
          finite = false;
          for (int k = 0; k < length; k++) {
            if (!Float.isFinite(row[from + k])) {
              sorted.ignore(i, k);
              ignored[k]++;
            }
          }
        }
      }
      return finite;
    }
  }
}
