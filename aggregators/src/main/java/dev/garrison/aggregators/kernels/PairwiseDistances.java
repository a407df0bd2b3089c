package dev.garrison.aggregators.kernels;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * All pairwise squared distances of n rows of length d, and which rows are finite, in one pass.
 *
 * <p>Formula: D_ij² = Σ_c (x_ic − x_jc)², float within segments of {@value Segments#LENGTH}
 * columns, double beyond, in the order of the columns; all in double for finite rows so far apart
 * that a segment overflows. Many rows have {@link ProductDistances}, which cost a third. Distances
 * of a row that is not finite mean nothing.
 *
 * <p>Rows are not modified. One call of {@link #compute} at a time, itself parallel over blocks of
 * columns; tables are reused from call to call. Cost: 3·d·n(n−1)/2 operations, one reading of n·d
 * floats, n²·d/{@value ColumnBlocks#COLUMNS} doubles of scratch, and 8 KB per row and thread where
 * {@link DistancePanels} are used; 3·d more in double for each pair that overflows. {@link
 * EqualRows} count once.
 */
public final class PairwiseDistances {
  private static final ColumnBlocks.Body NOTHING = (from, to, block) -> {};

  /** The rows as they were given. */
  private List<float[]> given = List.of();

  /** The different arrays among the rows: n of them. Only they are measured. */
  private float[][] distinct = {};

  /** For each row, its number among those. */
  private int[] index = {};

  private boolean byProducts;
  private int columns;
  private int n;
  private int pairs;
  private double[] partial = {};
  private double[] squared = {};
  private boolean[] finite = {};
  private Object occasion;

  private Optional<PairwiseDistances> known = Optional.empty();

  /**
   * Reads the rows.
   *
   * @param rows at least one, of equal length
   */
  public void compute(float[][] rows) {
    computeInFloat(rows);
    measureOverflowed();
  }

  /**
   * As {@link #compute(float[][])}, to the same bits, with other work in the same reading.
   *
   * @param before called once for each block of {@value ColumnBlocks#COLUMNS} columns, by the
   *     thread that measures the block next; it must not change the rows
   */
  public void compute(float[][] rows, ColumnBlocks.Body before) {
    known = Optional.empty();
    accept(rows);
    measure(EqualRows.share(rows), before);
    measureOverflowed();
  }

  /**
   * As {@link #compute}, but finite rows so far apart that a segment overflows are +∞ apart: for
   * those who then measure all rows in double anyway.
   *
   * @param rows at least one, of equal length
   */
  public void computeInFloat(float[][] rows) {
    accept(rows);
    measure(known.isPresent() ? rows : EqualRows.share(rows), NOTHING);
  }

  /**
   * As {@link #computeInFloat}, with the bits that groups of this size have, so that they can
   * {@link #reuse} them.
   */
  public void computeForGroups(float[][] rows, int size) {
    accept(rows);
    byProducts = size >= ProductDistances.MINIMUM_ROWS;
    measure(EqualRows.share(rows), NOTHING);
  }

  private void accept(float[][] rows) {
    given = List.of(rows);
    // Copies count, so that bits do not depend on which rows share an array
    byProducts = rows.length >= ProductDistances.MINIMUM_ROWS;
    int d = rows[0].length;
    for (float[] row : rows) {
      if (row.length != d) {
        throw new IllegalArgumentException(
            "rows: expected equal lengths, got " + d + " and " + row.length);
      }
    }
  }

  private void measure(float[][] rows, ColumnBlocks.Body before) {
    List<float[]> arrays = new ArrayList<>(new LinkedHashSet<>(Arrays.asList(rows)));
    distinct = arrays.toArray(float[][]::new);
    index = new int[rows.length];
    Arrays.setAll(index, i -> arrays.indexOf(rows[i]));
    n = distinct.length;
    occasion = null;
    pairs = n * (n - 1) / 2;
    int d = rows[0].length;
    columns = ColumnBlocks.columnsFor(d, rows.length * (rows.length - 1) / 2);
    int blocks = ColumnBlocks.count(d, columns);
    if (finite.length != n) {
      finite = new boolean[n];
      squared = new double[n * n];
    }
    Arrays.fill(finite, true);
    if (known.isPresent()
        && known.get().columns == columns
        && known.get().byProducts == byProducts
        && complete(known.get(), d)) {
      return;
    }
    if (partial.length < blocks * pairs) {
      partial = new double[blocks * pairs];
    }
    ColumnBlocks.forEach(
        d,
        columns,
        (from, to, block) -> {
          ColumnBlocks.within(from, to, before);
          block(distinct, from, to, block * pairs);
        });
    addUp(blocks);
  }

  /**
   * As {@link #compute(float[][])}, to the same bits. If the last call had the same occasion, only
   * n distances are measured.
   *
   * @param same stands for these rows
   * @param changing the only array among them that changes between such calls; it may be several
   *     rows
   * @param from first column that changes
   * @param to after the last one
   */
  public void compute(float[][] rows, Object same, float[] changing, int from, int to) {
    if (occasion == same) {
      remeasure(changing, from / columns, ColumnBlocks.count(to, columns));
      if (areUsual()) {
        return;
      }
    }
    known = Optional.empty();
    accept(rows);
    // The changing array may equal another one now, but not at the next call
    measure(rows, NOTHING);
    occasion = areUsual() ? same : null;
    measureOverflowed();
  }

  private boolean areUsual() {
    return n > 1 && Arrays.stream(squared).allMatch(Double::isFinite);
  }

  private void remeasure(float[] changing, int firstBlock, int endBlock) {
    int i = Arrays.asList(distinct).indexOf(changing);
    ColumnBlocks.forEach(
        i < 0 ? 0 : endBlock - firstBlock,
        1,
        (k, next, unused) -> {
          int block = firstBlock + k;
          int from = block * columns;
          float[] scratch = Segments.scratch();
          for (int j = 0; j < n; j++) {
            if (j != i) {
              partial[block * pairs + pair(Math.min(i, j), Math.max(i, j))] =
                  inBlock(changing, distinct[j], from, scratch);
            }
          }
        });
    addUp(ColumnBlocks.count(changing.length, columns));
  }

  /** Number of rows last read. */
  public int count() {
    return index.length;
  }

  /** Whether a row has no NaN or infinite entry. */
  public boolean isFinite(int i) {
    return finite[index[i]];
  }

  /** D_ij², of finite rows. */
  public double squared(int i, int j) {
    return squared[index[i] * n + index[j]];
  }

  private void measureOverflowed() {
    int[] first = new int[pairs];
    int[] second = new int[pairs];
    int count = 0;
    for (int i = 0; i < n; i++) {
      for (int j = i + 1; j < n; j++) {
        if (finite[i] && finite[j] && squared[i * n + j] == Double.POSITIVE_INFINITY) {
          first[count] = i;
          second[count++] = j;
        }
      }
    }
    if (count > 0) {
      first = Arrays.copyOf(first, count);
      second = Arrays.copyOf(second, count);
      double[] measured = WideDistances.squared(distinct, first, second, overflowedPairs());
      for (int k = 0; k < count; k++) {
        squared[first[k] * n + second[k]] = measured[k];
        squared[second[k] * n + first[k]] = measured[k];
      }
    }
  }

  /** Copies count, so that blocks and bits do not depend on which rows share an array. */
  private int overflowedPairs() {
    int count = 0;
    for (int i = 0; i < index.length; i++) {
      for (int j = 0; j < i; j++) {
        count += isFinite(i) && isFinite(j) && squared(i, j) == Double.POSITIVE_INFINITY ? 1 : 0;
      }
    }
    return count;
  }

  private void block(float[][] rows, int from, int to, int at) {
    Arrays.fill(partial, at, at + pairs, 0);
    DistancePanels.Pairs sums = (i, j, distance) -> partial[at + pair(i, j)] += distance;
    for (int start = from, length; start < to; start += length) {
      length = Segments.length(start, to);
      boolean allFinite = SegmentDistances.all(rows, byProducts, start, length, sums);
      // Finite distances prove every row finite; only otherwise is it worth asking which is not
      if (n == 1 || !allFinite) {
        noteNonFinite(rows, start, start + length);
      }
    }
  }

  private void noteNonFinite(float[][] rows, int from, int to) {
    for (int i = 0; i < n; i++) {
      if (!Vectors.kernels().allFinite(rows[i], from, to)) {
        finite[i] = false;
      }
    }
  }

  private void addUp(int blocks) {
    for (int i = 0; i < n; i++) {
      for (int j = i + 1; j < n; j++) {
        double sum = 0;
        for (int block = 0; block < blocks; block++) {
          sum += partial[block * pairs + pair(i, j)];
        }
        squared[i * n + j] = sum;
        squared[j * n + i] = sum;
      }
    }
  }

  /** Place of the pair i &lt; j among all pairs, row by row. */
  private int pair(int i, int j) {
    return i * (2 * n - i - 1) / 2 + j - i - 1;
  }

  /**
   * Lets later computations copy the distances between arrays that another one has measured. The
   * bits stay the same.
   *
   * @param measured by {@link #computeInFloat}, of arrays that have not changed since; it is only
   *     read
   */
  public void reuse(Optional<PairwiseDistances> measured) {
    known = measured;
  }

  /**
   * Measures only the pairs that the other lacks. Returns false if that gains nothing, or a
   * distance is not finite.
   */
  private boolean complete(PairwiseDistances other, int d) {
    int[] there = Arrays.stream(distinct).mapToInt(other.given::indexOf).toArray();
    if (2 * Arrays.stream(there).filter(k -> k >= 0).count() <= n) {
      return false;
    }
    float[] scratch = Segments.scratch();
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < i; j++) {
        double sum = 0;
        if (there[i] >= 0 && there[j] >= 0) {
          sum = other.squared(there[i], there[j]);
        } else {
          for (int block = 0; block < ColumnBlocks.count(d, columns); block++) {
            sum += inBlock(distinct[i], distinct[j], block * columns, scratch);
          }
        }
        squared[i * n + j] = sum;
        squared[j * n + i] = sum;
      }
    }
    return areUsual();
  }

  /** The part of a squared distance that lies in the block of columns at {@code from}. */
  private double inBlock(float[] a, float[] b, int from, float[] scratch) {
    int to = from + Math.min(columns, a.length - from);
    double sum = 0;
    for (int start = from, length; start < to; start += length) {
      length = Segments.length(start, to);
      sum += SegmentDistances.one(a, b, byProducts, start, length, scratch);
    }
    return sum;
  }
}
