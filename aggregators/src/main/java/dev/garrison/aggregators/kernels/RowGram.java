package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.PanelKernels.ROWS;

import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Inner products of n rows of length d about a centre, in double.
 *
 * <p>Formula: G_ij = Σ_c (x_ic − z_c)(x_jc − z_c). Differences and products of floats are exact or
 * nearly so in double and cannot overflow it, so the error of G_ij is a few 1e-16 of ‖x_i − z‖ ‖x_j
 * − z‖, however far other rows are. Distances in float, which are faster, cannot say that. G_ii is
 * finite if row i is, and a row that is not spoils only its own products.
 *
 * <p>Rows are not modified. One call of {@link #compute} at a time, itself parallel over blocks of
 * columns; tables are reused from call to call. Cost: d·n(n + 1) operations in double, one reading
 * of n·d floats.
 */
public final class RowGram {
  /** Columns that n rows of doubles share the second-level cache with. */
  private static final int STRIP = 512;

  private final ConcurrentLinkedQueue<double[][]> idle = new ConcurrentLinkedQueue<>();
  private double[] partial = {};
  private double[][] gram = {};

  /**
   * Reads the rows; their inner products about zero.
   *
   * @param rows at least one, of equal length
   */
  public void compute(float[][] rows) {
    compute(rows, null);
  }

  /**
   * Reads the rows.
   *
   * @param rows at least one, of equal length
   * @param centre finite and of their length, may be one of them; null for zero
   */
  public void compute(float[][] rows, float[] centre) {
    int n = rows.length;
    int d = rows[0].length;
    int pairs = n * n;
    if (gram.length != n) {
      gram = new double[n][n];
    }
    int columns = ColumnBlocks.columnsFor(d, pairs);
    int blocks = ColumnBlocks.count(d, columns);
    if (partial.length < blocks * pairs) {
      partial = new double[blocks * pairs];
    }
    Arrays.fill(partial, 0, blocks * pairs, 0);
    ColumnBlocks.forEach(
        d, columns, (from, to, block) -> block(rows, centre, from, to, block * pairs));
    for (int i = 0; i < n; i++) {
      for (int j = 0; j <= i; j++) {
        double sum = 0;
        for (int block = 0; block < blocks; block++) {
          sum += partial[block * pairs + i * n + j];
        }
        gram[i][j] = sum;
        gram[j][i] = sum;
      }
    }
  }

  /** G_ij. */
  public double get(int i, int j) {
    return gram[i][j];
  }

  private void block(float[][] rows, float[] centre, int from, int to, int at) {
    int n = rows.length;
    double[][] taken = idle.poll();
    int padded = ColumnBlocks.count(n, ROWS) * ROWS;
    double[][] strip = taken != null && taken.length == padded ? taken : new double[padded][STRIP];
    double[] scratch = new double[ROWS * ROWS * Kernels.WIDE_LANES];
    // Products of differences are not exact
    Optional<PanelKernels> panels =
        centre == null ? Vectors.kernels().tiles().panels() : Optional.empty();
    for (int start = from; start < to; start += STRIP) {
      int length = Math.min(STRIP, to - start);
      for (int i = 0; i < n; i++) {
        double[] wide = strip[i];
        widen(rows[i], start, length, wide);
        for (int k = 0; centre != null && k < length; k++) {
          wide[k] -= centre[start + k];
        }
      }
      if (panels.isPresent()) {
        addInFours(panels.get(), strip, padded(length), at, scratch);
      } else {
        addInTwos(strip, padded(length), at, scratch);
      }
    }
    idle.offer(strip);
  }

  /** Columns from {@code start} on as doubles, then zeros up to a multiple of the lanes. */
  static void widen(float[] row, int start, int length, double[] wide) {
    Vectors.widen(row, start, wide, length);
    Arrays.fill(wide, length, padded(length), 0);
  }

  /** The next multiple of the lanes. */
  static int padded(int length) {
    return (length + Kernels.WIDE_LANES - 1) / Kernels.WIDE_LANES * Kernels.WIDE_LANES;
  }

  /** Four rows by four rows. Nobody reads the products of the rows that fill the last four up. */
  private void addInFours(
      PanelKernels panels, double[][] strip, int length, int at, double[] scratch) {
    int n = gram.length;
    for (int first = 0; first < n; first += ROWS) {
      for (int second = 0; second <= first; second += ROWS) {
        panels.products(strip, first, second, length, scratch);
        for (int i = first; i < Math.min(n, first + ROWS); i++) {
          for (int j = second; j < Math.min(i + 1, second + ROWS); j++) {
            int pair = (i - first) * ROWS + j - second;
            partial[at + i * n + j] += Kernels.fold(scratch, pair * Kernels.WIDE_LANES);
          }
        }
      }
    }
  }

  /** Two rows by two rows; of an odd number the last stands in for one that is not there. */
  private void addInTwos(double[][] strip, int length, int at, double[] scratch) {
    Kernels kernels = Vectors.kernels();
    int n = gram.length;
    for (int i = 0; i < n; i += 2) {
      int i1 = Math.min(i + 1, n - 1);
      for (int j = 0; j <= i; j += 2) {
        int j1 = Math.min(j + 1, n - 1);
        kernels.products(strip[i], strip[i1], strip[j], strip[j1], length, scratch);
        partial[at + i * n + j] += scratch[0];
        if (j1 > j) {
          partial[at + i * n + j1] += scratch[1];
        }
        if (i1 > i) {
          partial[at + i1 * n + j] += scratch[2];
        }
        if (i1 > i && j1 > j) {
          partial[at + i1 * n + j1] += scratch[3];
        }
      }
    }
  }

  /** The cosine of two rows' angle; 0 if one is the centre. */
  public double cosine(int i, int j) {
    double product = Math.sqrt(gram[i][i]) * Math.sqrt(gram[j][j]);
    return product == 0 ? 0 : gram[i][j] / product;
  }
}
