package dev.garrison.spark;

import java.io.Serializable;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import org.apache.spark.api.java.JavaRDD;

/** Gives each {@link ShardRow} the number by which a {@link Holdout} divides them. Thread-safe. */
interface Rank extends Serializable {
  double of(byte[] row);

  /**
   * Ranks rows with equal cells in some columns alike, at random from 0 to 1. A row that has none
   * of these cells is a group of its own.
   */
  static Rank byCells(Columns columns, List<Integer> positions) {
    return row -> {
      List<?> cells = columns.cells(row);
      boolean blank = true;
      long hash = 0;
      for (int position : positions) {
        Object cell = cells.get(position);
        blank &= Cells.isMissing(cell);
        // A vector has no hash of its contents, but its text has
        int own = cell instanceof Number ? cell.hashCode() : String.valueOf(cell).hashCode();
        hash = new SplittableRandom(hash + own).nextLong();
      }
      return blank ? ShardRow.position(row) : (double) (hash >>> 11) / 0x1p53;
    };
  }

  /** Ranks rows by a column of dates or numbers. Rows without a time come first. */
  final class ByTime implements Rank {
    private static final long serialVersionUID = 1L;

    private final Columns columns;
    private final int position;
    private final boolean monthFirst;
    private final Installation programs;
    private transient volatile ToDoubleFunction<String> reader;

    /** Begins dates with the month if any string can only be read so. */
    static Rank of(Columns columns, int position, Installation programs, JavaRDD<byte[]> rows) {
      Rank byDay = new ByTime(columns, position, false, programs);
      Rank byMonth = new ByTime(columns, position, true, programs);
      boolean monthFirst =
          columns.strings().contains(position)
              && !rows.filter(
                      row -> Double.isInfinite(byDay.of(row)) && Double.isFinite(byMonth.of(row)))
                  .isEmpty();
      return monthFirst ? byMonth : byDay;
    }

    private ByTime(Columns columns, int position, boolean monthFirst, Installation programs) {
      this.monthFirst = monthFirst;
      this.columns = columns;
      this.position = position;
      this.programs = programs;
    }

    @Override
    public double of(byte[] row) {
      if (reader == null) {
        reader = programs.library().timeReader(monthFirst);
      }
      double time = reader.applyAsDouble(Cells.text(columns.cells(row).get(position)));
      return Double.isNaN(time) ? Double.NEGATIVE_INFINITY : time;
    }
  }
}
