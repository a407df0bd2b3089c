package dev.garrison.aggregators.kernels;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Sorts the values at each coordinate and lets a combiner make one value of them: median, trimmed
 * mean and their kin.
 *
 * <p>Non-finite values are ignored at their coordinate and each spends one of the f values that may
 * be Byzantine; a coordinate without a finite value gives 0. −0 counts as less than +0.
 *
 * <p>Rows are not modified. Any thread; parallel over blocks of columns. Scratch of 1 to 2 KB per
 * row and per thread is kept for the next call. Cost for n rows: about n·(log₂ n)²/4
 * compare-exchanges of whole vectors per vector of columns, one reading of n·d floats.
 */
public final class ColumnSorter {
  /** A share of the first-level cache, in floats. */
  private static final int CACHE = 6144;

  private final Combiner combiner;
  private final Map<Integer, SortingNetwork> networks = new ConcurrentHashMap<>();
  private final ConcurrentLinkedQueue<Segment> idle = new ConcurrentLinkedQueue<>();

  /**
   * @param combiner makes one value of the sorted ones
   */
  public ColumnSorter(Combiner combiner) {
    this.combiner = combiner;
  }

  /**
   * Makes one value of sorted ones, many columns at a time. Called by several threads at a time.
   */
  public interface Combiner {
    /**
     * Combines the values of each column.
     *
     * @param sorted at least one value per column
     * @param f how many of them may be Byzantine
     * @param out elements from {@code at} on are written, as many as there are columns
     */
    void combine(SortedColumns sorted, int f, float[] out, int at);

    /** How many of the least and of the greatest of {@code n} values are never looked at. */
    default int margin(int n, int f) {
      return 0;
    }
  }

  /** Sums of equally many finite rows, over some columns. One thread. */
  interface Sums {
    /** Number of sums at each column. */
    int count();

    /** Number of rows in each sum. */
    int terms();

    /**
     * Writes each sum to its wire, as {@link Kernels#encode} does.
     *
     * @param from and the length are multiples of {@link TileKernels#columns}
     * @return false if a sum overflowed
     */
    boolean encode(int from, int length, int[][] wires);
  }

  /** Combines all columns of the rows, in parallel. */
  public void combine(float[][] rows, int f, float[] out) {
    ColumnBlocks.forEach(
        out.length, (from, to, block) -> combine(rows, f, from, to - from, out, from));
  }

  /**
   * Combines {@code length} columns of the rows, in the calling thread.
   *
   * @param from first of the columns
   * @param out elements from {@code at} on are written
   */
  void combine(float[][] rows, int f, int from, int length, float[] out, int at) {
    combine(rows, allFinite(rows, from, from + length), f, from, length, out, at);
  }

  /** The same for rows that are known to be finite there. */
  void combineFinite(float[][] rows, int f, int from, int length, float[] out, int at) {
    combine(rows, true, f, from, length, out, at);
  }

  /**
   * Combines the means of the sums, in the calling thread. A division keeps the order, so the sums
   * are sorted and only those are divided that the combiner looks at.
   *
   * @return false if a sum overflowed; {@code out} then means nothing
   */
  boolean combineMeans(Sums sums, int f, int length, float[] out, int at) {
    Segment segment = take(sums.count());
    boolean finite = true;
    for (int done = 0; finite && done < length; done += segment.width) {
      finite =
          segment.combineMeans(
              sums, f, done, Math.min(segment.width, length - done), out, at + done);
    }
    idle.offer(segment);
    return finite;
  }

  private Segment take(int rows) {
    Segment taken = idle.poll();
    return taken != null && taken.fits(rows) ? taken : new Segment(rows);
  }

  /** {@link Combiner#margin}. */
  int margin(int n, int f) {
    return combiner.margin(n, f);
  }

  private void combine(
      float[][] rows, boolean finite, int f, int from, int length, float[] out, int at) {
    Segment segment = take(rows.length);
    for (int done = 0; done < length; done += segment.width) {
      int part = Math.min(segment.width, length - done);
      segment.combine(rows, finite, f, from + done, part, out, at + done);
    }
    idle.offer(segment);
  }

  /** Reads long stretches of row after row, which the memory delivers faster than short ones. */
  static boolean allFinite(float[][] rows, int from, int to) {
    boolean finite = true;
    for (float[] row : rows) {
      finite &= Vectors.kernelsForColumns(to - from).allFinite(row, from, to);
    }
    return finite;
  }

  private static boolean areOneArray(float[][] rows) {
    for (float[] row : rows) {
      if (row != rows[0]) {
        return false;
      }
    }
    return true;
  }

  /** A few columns, sorted in cache. One thread at a time. */
  private final class Segment {
    private final int width;
    private final int[][] keys;
    private final int[] ignored;
    private final float[] part;
    private final SortedColumns sorted;
    private int count;
    private int dropped;
    private int mostIgnored;
    private SortingNetwork network;
    private int networkKey;

    Segment(int rows) {
      // Whole tiles, at any width of vectors
      this.width = Math.max(256, Math.min(512, CACHE / rows / 128 * 128));
      this.keys = new int[SortingNetwork.padded(rows)][width];
      this.ignored = new int[width];
      this.part = new float[width];
      this.sorted = new SortedColumns(keys, ignored, width);
    }

    boolean fits(int rows) {
      return keys.length == SortingNetwork.padded(rows);
    }

    void combine(float[][] rows, boolean finite, int f, int from, int length, float[] out, int at) {
      if (finite && areOneArray(rows)) {
        combineCopies(rows, f, from, length, out, at);
        return;
      }
      encode(rows, finite, from, length);
      if (count == 0) {
        Arrays.fill(out, at, at + length, 0);
        return;
      }
      int usableF = Math.max(0, f - dropped);
      int margin = mostIgnored == 0 ? combiner.margin(count, usableF) : 0;
      network(margin).sortRuns(keys, count, length);
      if (mostIgnored == 0) {
        sorted.show(length, count, 0);
        combiner.combine(sorted, usableF, out, at);
      } else {
        for (int level = 0; level <= mostIgnored; level++) {
          combineLevel(level, usableF, length, out, at);
        }
      }
    }

    boolean combineMeans(Sums sums, int f, int from, int length, float[] out, int at) {
      if (!sums.encode(from, length, keys)) {
        return false;
      }
      clear();
      count = sums.count();
      int margin = combiner.margin(count, f);
      network(margin).sortRuns(keys, count, length);
      for (int i = margin; i < count - margin; i++) {
        Vectors.kernels().tiles().divideKeys(keys[i], sums.terms(), length);
      }
      sorted.show(length, count, 0);
      combiner.combine(sorted, f, out, at);
      return true;
    }

    /** Copies of one row are in order already. */
    private void combineCopies(float[][] rows, int f, int from, int length, float[] out, int at) {
      int margin = combiner.margin(rows.length, f);
      for (int i = margin; i < rows.length - margin; i++) {
        Vectors.kernels().encode(rows[i], from, keys[i], length);
      }
      Arrays.fill(ignored, 0);
      sorted.show(length, rows.length, 0);
      combiner.combine(sorted, f, out, at);
    }

    private SortingNetwork network(int margin) {
      int key = count << 16 | margin;
      if (key != networkKey) {
        network = networks.computeIfAbsent(key, first -> SortingNetwork.ofRuns(count, margin));
        networkKey = key;
      }
      return network;
    }

    /** The coordinates at which {@code level} values are ignored; those come last in the order. */
    private void combineLevel(int level, int f, int length, float[] out, int at) {
      boolean any = false;
      for (int k = 0; k < length; k++) {
        any |= ignored[k] == level;
      }
      if (!any) {
        return;
      }
      if (level == count) {
        Arrays.fill(part, 0);
      } else {
        sorted.show(length, count - level, level);
        combiner.combine(sorted, Math.max(0, f - level), part, 0);
      }
      for (int k = 0; k < length; k++) {
        if (ignored[k] == level) {
          out[at + k] = part[k];
        }
      }
    }

    private void clear() {
      if (mostIgnored > 0) {
        Arrays.fill(ignored, 0);
      }
      count = 0;
      dropped = 0;
      mostIgnored = 0;
    }

    private void encode(float[][] rows, boolean finite, int from, int length) {
      clear();
      for (float[] row : rows) {
        if (finite || Vectors.kernels().allFinite(row, from, from + length)) {
          Vectors.kernelsForColumns(length).encode(row, from, keys[count++], length);
        } else if (RowMeans.anyFinite(row, from, from + length)) {
          encodeMixed(row, from, length);
        } else {
          dropped++;
        }
      }
    }

    private void encodeMixed(float[] row, int from, int length) {
      int[] wire = keys[count++];
      for (int k = 0; k < length; k++) {
        float value = row[from + k];
        if (Float.isFinite(value)) {
          wire[k] = Kernels.flip(Float.floatToRawIntBits(value));
        } else {
          wire[k] = Integer.MAX_VALUE;
          mostIgnored = Math.max(mostIgnored, ++ignored[k]);
        }
      }
    }
  }
}
