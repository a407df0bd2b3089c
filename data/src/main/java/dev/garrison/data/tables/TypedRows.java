package dev.garrison.data.tables;

import dev.garrison.data.parquet.ColumnType;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Rows that another program hands over with their types. They are read as a Parquet file's are.
 *
 * @param name stands for the file in messages
 * @param cells gives each row's numbers, strings and nulls, with dates in ISO 8601, and then null
 */
public record TypedRows(
    String name, List<String> columns, List<ColumnType> types, Supplier<Object[]> cells) {
  static Optional<Kind> kindOf(ColumnType type) {
    return switch (type) {
      case NUMBER -> Optional.of(Kind.NUMBER);
      case DATE -> Optional.of(Kind.DATE);
      case TEXT -> Optional.of(Kind.CATEGORY);
      case UNKNOWN, NESTED -> Optional.empty();
    };
  }

  RowSource source() {
    Optional<Row> header = Optional.of(new Row(1, columns.stream().map(Words::tidy).toList()));
    return new RowSource() {
      private long line = 1;

      @Override
      public Row next() {
        Object[] values = cells.get();
        return values == null ? null : new Row(++line, new StoredCells(values));
      }

      @Override
      public Optional<Row> header() {
        return header;
      }

      @Override
      public Optional<Kind> kind(int position) {
        return kindOf(types.get(position));
      }

      @Override
      public void close() {}
    };
  }
}
