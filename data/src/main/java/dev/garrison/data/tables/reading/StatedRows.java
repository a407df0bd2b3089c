package dev.garrison.data.tables.reading;

import dev.garrison.data.parquet.ParquetTable;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** A pass over rows whose columns' names and kinds are known beforehand. */
record StatedRows(
    Row names,
    Supplier<Row> rows,
    IntFunction<Optional<Kind>> kinds,
    IntPredicate nested,
    char separator,
    Runnable closer,
    Optional<ParquetTable> parquet)
    implements RowSource {
  @Override
  public Row next() {
    return rows.get();
  }

  @Override
  public Optional<Row> header() {
    return Optional.of(names);
  }

  @Override
  public Optional<Kind> kind(int position) {
    return kinds.apply(position);
  }

  @Override
  public boolean isNested(int position) {
    return nested.test(position);
  }

  @Override
  public void close() {
    closer.run();
  }
}
