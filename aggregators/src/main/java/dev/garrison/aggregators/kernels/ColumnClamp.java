package dev.garrison.aggregators.kernels;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Clamps each column between its (f + 1)-th least and greatest value. A block of columns is
 * checked, sorted and clamped while it is in the cache, so the rows come from memory once.
 *
 * <p>Rows are not modified. One call at a time, itself parallel over blocks of columns.
 */
public final class ColumnClamp {
  private final ColumnSorter sorter = new ColumnSorter(new Bounds());
  private float[] low = {};
  private float[] high = {};

  /**
   * Writes the clamped rows.
   *
   * @param rows at least 2f + 1, of equal length
   * @param out as many or more, of that length
   * @return false if a value is not finite; {@code out} then means nothing
   */
  public boolean clamp(float[][] rows, int f, float[][] out) {
    int d = rows[0].length;
    if (low.length != d) {
      low = new float[d];
      high = new float[d];
    }
    AtomicBoolean finite = new AtomicBoolean(true);
    ColumnBlocks.forEach(
        d,
        (from, to, block) -> {
          if (!finite.get() || !ColumnSorter.allFinite(rows, from, to)) {
            finite.set(false);
            return;
          }
          sorter.combineFinite(rows, f, from, to - from, low, from);
          for (int i = 0; i < rows.length; i++) {
            Vectors.clamp(rows[i], low, high, out[i], from, to);
          }
        });
    return finite.get();
  }

  /** Gives the lower bound, and notes the upper one. Of finite rows, {@code at} is the column. */
  private final class Bounds implements ColumnSorter.Combiner {
    @Override
    public void combine(SortedColumns sorted, int f, float[] out, int at) {
      sorted.mean(f, f + 1, out, at);
      sorted.mean(sorted.count() - f - 1, sorted.count() - f, high, at);
    }

    @Override
    public int margin(int n, int f) {
      return f;
    }
  }
}
