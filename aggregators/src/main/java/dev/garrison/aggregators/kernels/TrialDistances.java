package dev.garrison.aggregators.kernels;

import com.google.common.collect.ObjectArrays;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * The squared distances of n rows, and their inner products with a direction, for several trials in
 * which one array among the rows changes. The rows may be winsorized first.
 *
 * <p>The distances have the bits of {@link PairwiseDistances}. All trials work on a segment while
 * it is in the cache, and winsorized rows exist only there. One call at a time, itself parallel
 * over blocks of columns. Cost: one reading of n·d floats for a call, and O(n·d) operations for a
 * trial, or O(n²·d) with winsorizing or {@link ProductDistances}.
 */
public final class TrialDistances {
  /** Doubles of scratch beyond which fewer trials share a reading. */
  private static final int MOST_SUMS = 1 << 20;

  /** Fills the changing array. */
  @FunctionalInterface
  public interface Writer {
    /** Writes columns [from, to) of a trial's row. Called by several threads at a time. */
    void write(int trial, int from, int to);
  }

  private final TrialBounds bounds = new TrialBounds();
  private final Queue<float[][]> idle = new ConcurrentLinkedQueue<>();

  /** The h fixed rows, and then the changing one. */
  private float[][] distinct = {};

  /** For each row, its number among those. */
  private int[] index = {};

  private int h;
  private float[] direction = {};
  private boolean winsorizes;
  private boolean byProducts;
  private int columns;
  private double[] partial = {};

  /** The sums of the fixed rows, once they are known to hold for all trials; until then empty. */
  private double[] fixedSums = {};

  /**
   * Takes the rows of a step. Returns false if they cannot be winsorized as finite rows are.
   *
   * @param rows at least one of which is not {@code changing}
   * @param f how many values are clamped at each end of a column
   */
  @SuppressWarnings("ReferenceEquality")
  public boolean prepare(float[][] rows, float[] changing, int f, float[] along) {
    int n = rows.length;
    float[][] fixed = Arrays.stream(rows).filter(row -> row != changing).toArray(float[][]::new);
    h = fixed.length;
    distinct = ObjectArrays.concat(fixed, changing);
    index = Arrays.stream(rows).mapToInt(Arrays.asList(distinct)::indexOf).toArray();
    direction = along;
    winsorizes = f > 0;
    byProducts = n >= ProductDistances.MINIMUM_ROWS;
    columns = ColumnBlocks.columnsFor(changing.length, n * (n - 1) / 2);
    fixedSums = new double[0];
    if (winsorizes) {
      if (n <= 2 * f || !Arrays.stream(fixed).allMatch(Vectors::allFinite)) {
        return false;
      }
      bounds.prepare(fixed, n - h, f);
    }
    return true;
  }

  /** Measures the trials, and hands them over in order. */
  public void measure(int trials, Writer writer, Consumer<Trial> user) {
    int size = place(h, h) + 1;
    int blocks = ColumnBlocks.count(direction.length, columns);
    int together = Math.max(1, MOST_SUMS / (blocks * size));
    for (int first = 0; first < trials; first += together) {
      int count = Math.min(together, trials - first);
      read(first, count, blocks, size, writer);
      for (int k = 0; k < count; k++) {
        double[] sums = Arrays.copyOf(fixedSums, size);
        for (int block = 0; block < blocks; block++) {
          for (int i = fixedSums.length; i < size; i++) {
            sums[i] += partial[(block * count + k) * size + i];
          }
        }
        if (!winsorizes) {
          fixedSums = Arrays.copyOf(sums, place(0, h));
        }
        user.accept(new Trial(index, sums));
      }
    }
  }

  private void read(int first, int count, int blocks, int size, Writer writer) {
    if (partial.length < blocks * count * size) {
      partial = new double[blocks * count * size];
    }
    ColumnBlocks.forEach(
        direction.length,
        columns,
        (from, to, block) -> {
          Arrays.fill(partial, block * count * size, (block + 1) * count * size, 0);
          float[][] taken = idle.poll();
          float[][] own =
              taken != null && taken.length >= h + 3 ? taken : new float[h + 3][Segments.LENGTH];
          for (int start = from, length; start < to; start += length) {
            length = Segments.length(start, to);
            for (int k = 0; k < count; k++) {
              writer.write(first + k, start, start + length);
              int at = (block * count + k) * size;
              if (winsorizes) {
                addWinsorized(start, length, own, at);
              } else {
                add(k == 0 && fixedSums.length == 0, start, length, own[0], at);
              }
            }
          }
          idle.offer(own);
        });
  }

  private void addWinsorized(int from, int length, float[][] own, int at) {
    if (!Vectors.kernels().allFinite(distinct[h], from, from + length)) {
      partial[at] = Double.NaN;
      return;
    }
    float[] low = own[h + 1];
    float[] high = own[h + 2];
    bounds.write(distinct[h], from, length, low, high);
    for (int i = 0; i <= h; i++) {
      partial[at + place(i, i)] +=
          Segments.clampAndProject(distinct[i], direction, from, low, high, 0, own[i], length);
    }
    addPairs(Arrays.copyOf(own, h + 1), 0, length, at);
  }

  private void add(boolean withFixed, int from, int length, float[] spare, int at) {
    for (int i = withFixed ? 0 : h; i <= h; i++) {
      // A row is its own bounds
      float[] row = distinct[i];
      partial[at + place(i, i)] +=
          Segments.clampAndProject(row, direction, from, row, row, from, spare, length);
    }
    if (withFixed || byProducts) {
      addPairs(distinct, from, length, at);
    } else {
      for (int i = 0; i < h; i++) {
        partial[at + place(i, h)] +=
            Segments.squaredDistance(distinct[i], distinct[h], from, length, spare);
      }
    }
  }

  private void addPairs(float[][] rows, int from, int length, int at) {
    SegmentDistances.all(
        rows, byProducts, from, length, (i, j, squared) -> partial[at + place(i, j)] += squared);
  }

  /** Where a trial's sums have the distance of rows i &lt; j, or the inner product of row i = j. */
  private static int place(int i, int j) {
    return j * (j + 1) / 2 + i;
  }

  /** What one trial measured. */
  @SuppressWarnings("ArrayRecordComponent")
  public record Trial(int[] index, double[] sums) {

    /** Whether all rows were finite, and nothing overflowed a float. */
    public boolean isFinite() {
      for (double sum : sums) {
        if (!Float.isFinite((float) sum)) {
          return false;
        }
      }
      return true;
    }

    /** ‖x_i − x_j‖². */
    public double squared(int i, int j) {
      return index[i] == index[j]
          ? 0
          : sums[place(Math.min(index[i], index[j]), Math.max(index[i], index[j]))];
    }

    /** The inner product of x_i and the direction. */
    public float product(int i) {
      return (float) sums[place(index[i], index[i])];
    }
  }
}
