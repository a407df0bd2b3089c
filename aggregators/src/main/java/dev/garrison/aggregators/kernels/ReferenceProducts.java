package dev.garrison.aggregators.kernels;

import java.util.Arrays;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Squared norms of n rows of length d and of a reference, their inner products with the reference,
 * and which of them are finite, in one pass and in double.
 *
 * <p>Formula: ‖x_i‖² = Σ_c x_ic², x_i·r = Σ_c x_ic r_c, in the order of the blocks of columns.
 * Products of floats are exact in double and neither overflow nor underflow it, so the error is a
 * few 1e-16 of ‖x_i‖ ‖r‖. A row that is not finite has a squared norm that is not, and a product
 * without meaning; likewise the reference, with which no product means anything.
 *
 * <p>Rows are not modified. One call of {@link #compute} at a time, itself parallel over blocks of
 * columns; tables are reused from call to call. Cost: 5·n·d operations in double, one reading of
 * n·d floats.
 */
public final class ReferenceProducts {
  /** Columns whose lanes are summed together. */
  private static final int STRIP = 512;

  private static final double[] ZEROS = new double[STRIP];

  private final ConcurrentLinkedQueue<Scratch> idle = new ConcurrentLinkedQueue<>();
  private double[] partial = {};
  private double[] sums = {};

  /** What one thread works in. */
  private static final class Scratch {
    final double[][] centre = new double[ColumnBlocks.COLUMNS / STRIP][STRIP];
    final double[][] reference = new double[ColumnBlocks.COLUMNS / STRIP][STRIP];
    final double[] sums = new double[2 * Kernels.WIDE_LANES];
    private final float[] end = new float[STRIP + Kernels.WIDE_LANES];

    /** As {@link TileKernels#project}, also at the end of a row. */
    void project(float[] row, int from, int length, double[] base, double[] direction) {
      int padded = RowGram.padded(length);
      boolean atEnd = row.length - from < padded + Kernels.WIDE_LANES;
      if (atEnd) {
        System.arraycopy(row, from, end, 0, length);
        Arrays.fill(end, length, padded, 0);
      }
      Vectors.kernels()
          .tiles()
          .project(atEnd ? end : row, atEnd ? 0 : from, base, direction, padded, sums);
    }
  }

  /**
   * Reads the rows.
   *
   * @param rows at least one, of equal length
   * @param reference of their length
   */
  public void compute(float[][] rows, float[] reference) {
    compute(rows, reference, null);
  }

  /**
   * The same with x_i − centre in the place of x_i, the difference taken in double.
   *
   * @param centre of the rows' length; null for zero
   */
  public void compute(float[][] rows, float[] reference, float[] centre) {
    compute(rows, reference, centre, body -> ColumnBlocks.forEach(reference.length, body));
  }

  /**
   * The same bits, within a reading of the rows that the caller makes. A block of the reference and
   * of the centre need not be ready before its turn.
   *
   * @param reading calls the body that it is given once for each block of {@value
   *     ColumnBlocks#COLUMNS} columns, from any threads, and returns when all are done
   */
  public void compute(
      float[][] rows, float[] reference, float[] centre, Consumer<ColumnBlocks.Body> reading) {
    int values = 2 * rows.length + 1;
    int blocks = ColumnBlocks.count(reference.length, ColumnBlocks.COLUMNS);
    if (sums.length != values) {
      sums = new double[values];
    }
    if (partial.length < blocks * values) {
      partial = new double[blocks * values];
    }
    Arrays.fill(partial, 0, blocks * values, 0);
    reading.accept((from, to, block) -> block(rows, reference, centre, from, to, block * values));
    Arrays.fill(sums, 0);
    for (int block = 0; block < blocks; block++) {
      for (int k = 0; k < values; k++) {
        sums[k] += partial[block * values + k];
      }
    }
  }

  /** ‖x_i‖²; NaN or infinite if the row is not finite. */
  public double squared(int i) {
    return sums[2 * i];
  }

  /** x_i·r, of a finite row. */
  public double product(int i) {
    return sums[2 * i + 1];
  }

  /** ‖r‖²; NaN or infinite if the reference is not finite. */
  public double squaredReference() {
    return sums[sums.length - 1];
  }

  private void block(float[][] rows, float[] reference, float[] centre, int from, int to, int at) {
    Scratch taken = idle.poll();
    Scratch own = taken != null ? taken : new Scratch();
    for (int start = from, k = 0; start < to; start += STRIP, k++) {
      int length = Math.min(STRIP, to - start);
      RowGram.widen(reference, start, length, own.reference[k]);
      if (centre != null) {
        RowGram.widen(centre, start, length, own.centre[k]);
      }
      partial[at + 2 * rows.length] +=
          Vectors.kernels()
              .squaredDistance(own.reference[k], ZEROS, RowGram.padded(length), own.sums);
    }
    // Row after row, since the memory delivers long stretches faster than short ones
    for (int i = 0; i < rows.length; i++) {
      for (int start = from, k = 0; start < to; start += STRIP, k++) {
        own.project(
            rows[i],
            start,
            Math.min(STRIP, to - start),
            centre == null ? ZEROS : own.centre[k],
            own.reference[k]);
        partial[at + 2 * i] += own.sums[0];
        partial[at + 2 * i + 1] += own.sums[1];
      }
    }
    idle.offer(own);
  }

  /** The cosine of a row's angle to the reference; 0 if either is zero. */
  public double cosine(int i) {
    double lengths = Math.sqrt(squared(i)) * Math.sqrt(squaredReference());
    return lengths == 0 ? 0 : product(i) / lengths;
  }
}
