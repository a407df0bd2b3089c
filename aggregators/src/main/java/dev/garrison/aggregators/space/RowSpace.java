package dev.garrison.aggregators.space;

import dev.garrison.core.marks.Internal;
import java.util.Optional;

/**
 * A memory of vectors, and the passes over their coordinates.
 *
 * <p>The rows of a call have one length. They are this space's own, or wrapped arrays, which a
 * device copies in or out at each call. A row that is written may not be one that is read, unless
 * the method allows it. Thread-safe.
 *
 * <p>The same call gives the same bits in one kind of space. Different spaces agree within
 * rounding. In none does a finite row overflow a norm, a product or a mean.
 */
public sealed interface RowSpace permits HeapSpace, DeviceSpace {
  /** Returns the space of Java's arrays. */
  static RowSpace heap() {
    return HeapSpace.INSTANCE;
  }

  /** Returns whether this is {@link #heap}, whose rows are their own {@link Row#values}. */
  default boolean isHeap() {
    return this == heap();
  }

  /** Returns a new row of zeros. Keep it from step to step. */
  Row take(int dimension);

  /** Frees a row's memory now, and not when the row is collected. Its content is then undefined. */
  void give(Row row);

  /** Returns whether each row is free of NaN and infinities. */
  boolean[] finite(Row... rows);

  /** Returns ‖x‖² of each row. It is finite if the row is. */
  double[] squaredNorms(Row... rows);

  /** Returns the inner product of two rows. */
  double dot(Row first, Row second);

  /** Returns ‖x − centre‖² of each row. */
  double[] squaredDistances(Row[] rows, Row centre);

  /**
   * Returns ‖x_i − x_j‖² of all pairs. Equal rows are exactly 0 apart. A row that is not finite is
   * NaN apart from all, itself included.
   */
  double[][] squaredDistances(Row[] rows);

  /**
   * Returns (x_i − centre)·(x_j − centre) of all pairs, computed in double. A row that is not
   * finite spoils only its own products.
   *
   * @param centre finite; empty for zero
   */
  double[][] products(Row[] rows, Optional<Row> centre);

  /** Returns the values of each row at a few columns. */
  float[][] gather(Row[] rows, int[] columns);

  /** Writes Σ w_i x_i. The weights are finite, and a row of weight 0 may hold anything. */
  void sum(double[] weights, Row[] rows, Row out);

  /** Writes the mean. Values that are not finite pass into it. */
  void mean(Row[] rows, Row out);

  /** Writes factor·x; {@code out} may be the row. */
  void scale(double factor, Row row, Row out);

  /** Adds factor·x to a row. */
  void addScaled(float factor, Row row, Row to);

  /**
   * Writes a statistic of each column.
   *
   * @param f less than half of the rows
   */
  void columns(ColumnStatistic statistic, Row[] rows, int f, Row out);

  /**
   * Writes each result of a formula to its row, rounded to float. Those rows may be read too.
   *
   * @param numbers the values of {@link Term#number}
   * @param rows the values of {@link Term#row}, at least one
   */
  void evaluate(Formula formula, double[] numbers, Row[] rows, Row... out);

  /** Returns the sum of each result of a formula over all coordinates, added in double. */
  double[] totals(Formula formula, double[] numbers, Row... rows);

  /** Runs work, and gives back the rows that this thread has taken meanwhile. */
  @Internal
  void scoped(Runnable work);

  /** Makes a row hold what a plugin may have written to its {@link Row#values}, as on the heap. */
  @Internal
  void keepArrayWrites(Row row);

  /** Runs a part of a run, and has the log say once if that copies rows from a device. */
  @Internal
  void reportingCopies(Object part, Runnable work);
}
