package dev.garrison.aggregators.kernels;

import java.util.Arrays;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Squared distances of n rows of length d to one centre, and which rows are finite, in one pass.
 *
 * <p>Formula: ‖x_i − z‖², float within segments of {@value Segments#LENGTH} columns, double beyond,
 * in the order of the columns; all in double where float overflows. The centre is a vector or made
 * block by block from the rows, and then never whole. A row that is not finite is NaN away.
 *
 * <p>Rows are not modified. One call of {@code compute} at a time, itself parallel over blocks of
 * columns; tables are reused from call to call. Cost: 3·n·d operations, one reading of n·d floats.
 */
public final class CentreDistances {
  private final ConcurrentLinkedQueue<float[]> idle = new ConcurrentLinkedQueue<>();
  private double[] partial = {};
  private double[] squared = {};
  private int[] first = {};

  /** Reads the rows; the centre is as long as they are and finite. */
  public void compute(float[][] rows, float[] centre) {
    compute(rows, centre, (from, to, block) -> {});
  }

  /**
   * Writes {@link WeightedSums#sum} of the rows to {@code centre} and measures the distances to it.
   * The rows are read from memory once for both.
   *
   * @param weights such that the sum is finite
   */
  public void computeToSum(double[] weights, float[][] rows, float[] centre) {
    compute(rows, centre, WeightedSums.byBlock(weights, rows, centre));
  }

  private void compute(float[][] rows, float[] centre, ColumnBlocks.Body writeCentre) {
    prepare(rows);
    int n = rows.length;
    ColumnBlocks.forEach(
        centre.length,
        (from, to, block) -> {
          writeCentre.accept(from, to, block);
          block(rows, from, to, centre, from, block * n);
        });
    addUp(ColumnBlocks.count(centre.length, ColumnBlocks.COLUMNS));
  }

  /**
   * Reads the rows; the centre is what the sorter makes of them. Where a row is not finite, neither
   * the others' distances mean anything.
   */
  public void compute(float[][] rows, ColumnSorter sorter, int f) {
    prepare(rows);
    int n = rows.length;
    int d = rows[0].length;
    ColumnBlocks.forEach(
        d,
        (from, to, block) -> {
          float[] taken = idle.poll();
          float[] centre = taken != null ? taken : new float[ColumnBlocks.COLUMNS];
          sorter.combine(rows, f, from, to - from, centre, 0);
          block(rows, from, to, centre, 0, block * n);
          idle.offer(centre);
        });
    addUp(ColumnBlocks.count(d, ColumnBlocks.COLUMNS));
  }

  /** ‖x_i − z‖²; NaN if the row is not finite. */
  public double squared(int i) {
    return squared[i];
  }

  private void prepare(float[][] rows) {
    first = SharedArrays.firstOfEach(rows);
    int blocks = ColumnBlocks.count(rows[0].length, ColumnBlocks.COLUMNS);
    if (squared.length != rows.length) {
      squared = new double[rows.length];
    }
    if (partial.length < blocks * rows.length) {
      partial = new double[blocks * rows.length];
    }
  }

  private void block(float[][] rows, int from, int to, float[] centre, int at, int partialAt) {
    float[] scratch = Segments.scratch();
    for (int i = 0; i < rows.length; i++) {
      if (first[i] != i) {
        partial[partialAt + i] = partial[partialAt + first[i]];
        continue;
      }
      double sum = 0;
      for (int start = from, length; start < to; start += length) {
        length = Segments.length(start, to);
        int centreAt = at + start - from;
        float part = Segments.squaredDistance(rows[i], start, centre, centreAt, length, scratch);
        sum += Float.isFinite(part) ? part : inDouble(rows[i], start, centre, centreAt, length);
      }
      partial[partialAt + i] = sum;
    }
  }

  private void addUp(int blocks) {
    int n = squared.length;
    Arrays.fill(squared, 0);
    for (int block = 0; block < blocks; block++) {
      for (int i = 0; i < n; i++) {
        squared[i] += partial[block * n + i];
      }
    }
    for (int i = 0; i < n; i++) {
      // Squares of floats cannot overflow a double, so an infinite sum is an infinite entry
      squared[i] = Double.isInfinite(squared[i]) ? Double.NaN : squared[i];
    }
  }

  private static double inDouble(float[] row, int from, float[] centre, int at, int length) {
    double sum = 0;
    for (int k = 0; k < length; k++) {
      double difference = (double) row[from + k] - centre[at + k];
      sum += difference * difference;
    }
    return sum;
  }
}
