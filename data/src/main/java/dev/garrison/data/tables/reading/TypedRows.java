package dev.garrison.data.tables.reading;

import dev.garrison.data.parquet.ColumnType;
import dev.garrison.data.parquet.ParquetTable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Rows that another program hands over with their types. They are read as a Parquet file's are.
 *
 * @param name stands for the file in messages
 * @param cells gives each row's numbers, strings and nulls, with dates in ISO 8601, and then null
 */
public record TypedRows(
    String name, List<String> columns, List<ColumnType> types, Supplier<Object[]> cells) {
  private Optional<Kind> kind(int position) {
    return switch (types.get(position)) {
      case NUMBER -> Optional.of(Kind.NUMBER);
      case DATE -> Optional.of(Kind.DATE);
      case TEXT -> Optional.of(Kind.CATEGORY);
      case UNKNOWN, NESTED -> Optional.empty();
    };
  }

  /** Begins the pass over the rows, which runs an action when it is closed. */
  public RowSource source(Runnable closer) {
    return source(closer, Optional.empty());
  }

  /** The rows get the line numbers that they would have in a CSV export. */
  RowSource source(Runnable closer, Optional<ParquetTable> parquet) {
    AtomicLong line = new AtomicLong(1);
    Supplier<Row> rows =
        () -> {
          Object[] values = cells.get();
          return values == null ? null : new Row(line.incrementAndGet(), new StoredCells(values));
        };
    Row header = new Row(1, columns.stream().map(Words::tidy).toList());
    return new StatedRows(
        header, rows, this::kind, k -> types.get(k) == ColumnType.NESTED, ',', closer, parquet);
  }
}
