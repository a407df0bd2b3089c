package dev.garrison.aggregators.kernels;

/**
 * Squared norms of n rows of length d, and which rows are finite, in one pass.
 *
 * <p>Formula: ‖x_i‖² = Σ_c x_ic², float within segments of {@value Segments#LENGTH} columns, double
 * beyond, in the order of the columns; all in double where float overflows, and for rows so small
 * that squares underflow. A row that is not finite has norm NaN.
 *
 * <p>Rows are not modified. One call of {@link #compute} at a time, itself parallel over blocks of
 * columns; tables are reused from call to call. Cost: 2·n·d operations, one reading of n·d floats.
 */
public final class RowNorms {
  /** Squared norms below this may have lost terms that underflowed to a share that shows. */
  private static final double TINY = 1e-25;

  private double[] partial = {};
  private double[] squared = {};

  /** Reads the rows, of equal length. */
  public void compute(float[][] rows) {
    if (squared.length != rows.length) {
      squared = new double[rows.length];
    }
    addUp(rows, false);
    boolean again = false;
    for (double norm : squared) {
      again |= norm < TINY;
    }
    if (again) {
      addUp(rows, true);
    }
  }

  /** ‖x_i‖²; NaN if the row is not finite. */
  public double squared(int i) {
    return squared[i];
  }

  private void addUp(float[][] rows, boolean tinyOnly) {
    int n = rows.length;
    int d = rows[0].length;
    int blocks = ColumnBlocks.count(d, ColumnBlocks.COLUMNS);
    if (partial.length < blocks * n) {
      partial = new double[blocks * n];
    }
    int[] first = SharedArrays.firstOfEach(rows);
    ColumnBlocks.forEach(
        d,
        (from, to, block) -> {
          float[] scratch = Segments.scratch();
          for (int i = 0; i < n; i++) {
            if (first[i] != i) {
              partial[block * n + i] = partial[block * n + first[i]];
            } else if (!tinyOnly) {
              partial[block * n + i] = squaredNorm(rows[i], from, to, scratch);
            } else if (squared[i] < TINY) {
              partial[block * n + i] = squaredNormInDouble(rows[i], from, to);
            }
          }
        });
    for (int i = 0; i < n; i++) {
      if (tinyOnly && !(squared[i] < TINY)) {
        continue;
      }
      double sum = 0;
      for (int block = 0; block < blocks; block++) {
        sum += partial[block * n + i];
      }
      // Squares of floats cannot overflow a double, so an infinite sum is an infinite entry
      squared[i] = Double.isInfinite(sum) ? Double.NaN : sum;
    }
  }

  private static double squaredNorm(float[] row, int from, int to, float[] scratch) {
    double sum = 0;
    for (int start = from, length; start < to; start += length) {
      length = Segments.length(start, to);
      float part = Segments.squaredNorm(row, start, length, scratch);
      sum += Float.isFinite(part) ? part : squaredNormInDouble(row, start, start + length);
    }
    return sum;
  }

  private static double squaredNormInDouble(float[] row, int from, int to) {
    double sum = 0;
    for (int i = from; i < to; i++) {
      sum += (double) row[i] * row[i];
    }
    return sum;
  }
}
