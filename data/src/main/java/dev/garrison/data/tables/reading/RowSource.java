package dev.garrison.data.tables.reading;

import dev.garrison.data.parquet.ParquetTable;
import java.util.Optional;

/** One pass over the rows of a table in some {@link FileFormat}. One thread. */
public interface RowSource extends AutoCloseable {
  /** The next row, or null at the end. */
  Row next();

  /**
   * The columns' names, if the format stores them apart. Every row is then an example; otherwise
   * titles and the header are looked for among the rows.
   */
  default Optional<Row> header() {
    return Optional.empty();
  }

  /** The kind that the file states for a column. */
  default Optional<Kind> kind(int position) {
    return Optional.empty();
  }

  /** Whether a column holds lists or the like. Its cells are given as empty. */
  default boolean isNested(int position) {
    return false;
  }

  /** The table that the rows come from, if it is stored as Parquet. */
  default Optional<ParquetTable> parquet() {
    return Optional.empty();
  }

  /** What stands between cells, as a hint at the decimal mark of numbers that are text. */
  default char separator() {
    return ',';
  }

  @Override
  void close();
}
