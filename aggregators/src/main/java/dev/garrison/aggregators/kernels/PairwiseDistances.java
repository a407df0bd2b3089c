package dev.garrison.aggregators.kernels;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * All pairwise squared distances of n rows of length d, and which rows are finite, in one pass.
 *
 * <p>Formula: D_ij² = Σ_c (x_ic − x_jc)², float within segments of {@value Segments#LENGTH}
 * columns, double beyond, in the order of the columns; all in double for finite rows so far apart
 * that a segment overflows. Distances of a row that is not finite mean nothing.
 *
 * <p>Rows are not modified. One call of {@link #compute} at a time, itself parallel over blocks of
 * columns; tables are reused from call to call. Cost: 3·d·n(n−1)/2 operations, one reading of n·d
 * floats, n²·d/{@value ColumnBlocks#COLUMNS} doubles of scratch, and 8 KB per row and thread where
 * {@link DistancePanels} are used; 3·d more in double for each pair that overflows. {@link
 * EqualRows} count once.
 */
public final class PairwiseDistances {
  /** Rows whose segments stay in the second-level cache while all others pass by; even. */
  private static final int TILE = 48;

  /** Shared, since each node of a graph has a rule of its own and only a few run at a time. */
  private static final Queue<DistancePanels> IDLE = new ConcurrentLinkedQueue<>();

  private static final ColumnBlocks.Body NOTHING = (from, to, block) -> {};

  /** The rows as they were given. */
  private List<float[]> given = List.of();

  /** The different arrays among the rows: n of them. Only they are measured. */
  private float[][] distinct = {};

  /** For each row, its number among those. */
  private int[] index = {};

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

  private void accept(float[][] rows) {
    given = List.of(rows);
    int d = rows[0].length;
    for (float[] row : rows) {
      if (row.length != d) {
        throw new IllegalArgumentException(
            "rows: expected equal lengths, got " + d + " and " + row.length);
      }
    }
  }

  private void measure(float[][] rows, ColumnBlocks.Body before) {
    List<float[]> arrays = Arrays.stream(rows).distinct().toList();
    distinct = arrays.toArray(float[][]::new);
    index = Arrays.stream(rows).mapToInt(arrays::indexOf).toArray();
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
    if (known.isPresent() && known.get().columns == columns && complete(known.get(), d)) {
      return;
    }
    if (partial.length < blocks * pairs) {
      partial = new double[blocks * pairs];
    }
    Arrays.fill(partial, 0, blocks * pairs, 0);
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
      double[] measured = new WideDistances(distinct, first, second).compute(overflowedPairs());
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
    float[] scratch = Segments.scratch();
    Optional<DistancePanels> panels = takePanels();
    for (int start = from, length; start < to; start += length) {
      length = Segments.length(start, to);
      boolean allFinite;
      if (length < Kernels.LANES) {
        allFinite = Double.isFinite(shortSegment(rows, start, length, at, scratch));
      } else if (panels.isPresent()) {
        allFinite = panels.get().measure(rows, start, length, (i, j, x) -> add(at + pair(i, j), x));
      } else {
        allFinite = Double.isFinite(segment(rows, start, length, at, scratch));
      }
      // Finite distances prove every row finite; only otherwise is it worth asking which is not
      if (n == 1 || !allFinite) {
        noteNonFinite(rows, start, start + length);
      }
    }
    panels.ifPresent(IDLE::offer);
  }

  /** Empty where panels gain nothing. */
  private Optional<DistancePanels> takePanels() {
    Optional<PanelKernels> kernels = PanelKernels.forRows(n);
    if (kernels.isEmpty()) {
      return Optional.empty();
    }
    DistancePanels taken = IDLE.poll();
    return Optional.of(
        taken != null && taken.fits(n) ? taken : new DistancePanels(kernels.get(), n));
  }

  /** Adds a segment's distances to the block's; returns their sum. */
  private double segment(float[][] rows, int from, int length, int at, float[] scratch) {
    double sum = 0;
    for (int first = 0; first < n; first += TILE) {
      sum += tile(rows, first, from, length, at, scratch);
    }
    return sum;
  }

  /**
   * The same for the pairs whose later row is in the tile that begins at {@code first}. Two rows by
   * two rows.
   */
  private double tile(float[][] rows, int first, int from, int length, int at, float[] scratch) {
    int end = Math.min(n, first + TILE);
    Kernels kernels = Vectors.kernelsFor((long) length * (end - first) * end / 2);
    double sum = 0;
    for (int i = 0; i + 1 < end; i += 2) {
      float[] a = rows[i];
      float[] b = rows[i + 1];
      if (i >= first) {
        sum += add(at + pair(i, i + 1), kernels.squaredDistance(a, from, b, from, length, scratch));
      }
      int j = Math.max(first, i + 2);
      for (; j + 1 < end; j += 2) {
        kernels.squaredDistances(a, b, rows[j], rows[j + 1], from, length, scratch);
        sum += add(at + pair(i, j), scratch[0]);
        sum += add(at + pair(i, j + 1), scratch[1]);
        sum += add(at + pair(i + 1, j), scratch[2]);
        sum += add(at + pair(i + 1, j + 1), scratch[3]);
      }
      if (j < end) {
        float[] last = rows[j];
        sum += add(at + pair(i, j), kernels.squaredDistance(a, from, last, from, length, scratch));
        sum +=
            add(at + pair(i + 1, j), kernels.squaredDistance(b, from, last, from, length, scratch));
      }
    }
    return sum;
  }

  private double shortSegment(float[][] rows, int from, int length, int at, float[] scratch) {
    double sum = 0;
    for (int i = 0; i < n; i++) {
      for (int j = i + 1; j < n; j++) {
        sum +=
            add(at + pair(i, j), Segments.squaredDistance(rows[i], rows[j], from, length, scratch));
      }
    }
    return sum;
  }

  private void noteNonFinite(float[][] rows, int from, int to) {
    for (int i = 0; i < n; i++) {
      if (!Vectors.kernels().allFinite(rows[i], from, to)) {
        finite[i] = false;
      }
    }
  }

  private double add(int at, float distance) {
    partial[at] += distance;
    return distance;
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
      sum += Segments.squaredDistance(a, b, start, length, scratch);
    }
    return sum;
  }
}
