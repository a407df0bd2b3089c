package dev.garrison.data.tables.reading;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.data.parquet.ColumnType;
import dev.garrison.data.parquet.ParquetTable;
import dev.garrison.experiments.schema.TableLimits;
import java.util.List;
import java.util.Optional;

/** The rows of a Parquet table, with the line numbers that they would have in a CSV export. */
final class ParquetRows implements RowSource {
  private final ParquetTable table;
  private final ImmutableList<ColumnType> types;
  private final Optional<Row> header;
  private final Notes notes;
  private long line = 1;

  ParquetRows(ParquetTable table, Notes notes) {
    this.table = table;
    this.notes = notes;
    types = table.columns().values().asList();
    header =
        Optional.of(new Row(line, table.columns().keySet().stream().map(Words::tidy).toList()));
    if (!table.unreadableNotes().isEmpty()) {
      notes.warn(
          "its notes on the columns cannot be read (%s), so units of durations and time zones may be lost; write it again",
          Notes.some(table.unreadableNotes()));
    }
    if (types.size() > TableLimits.COLUMNS) {
      throw new UserException(
          "has more than the limit of %d columns; store such data as arrays (npz)"
              .formatted(TableLimits.COLUMNS));
    }
  }

  @Override
  public Row next() {
    try {
      Object[] values = table.next();
      return values == null ? null : new Row(++line, new StoredCells(values));
    } catch (UserException e) {
      throw notes.refusal(e.getMessage()).because(e);
    }
  }

  @Override
  public Optional<Row> header() {
    return header;
  }

  @Override
  public Optional<Kind> kind(int position) {
    return TypedRows.kindOf(types.get(position));
  }

  @Override
  public boolean isNested(int position) {
    return types.get(position) == ColumnType.NESTED;
  }

  /** Opens another pass over some columns, which gives their values undecoded. */
  ParquetTable undecoded(List<Integer> positions) {
    return table.undecoded(positions.stream().map(table.columns().keySet().asList()::get).toList());
  }

  boolean isDuration(int position) {
    return table.isDuration(table.columns().keySet().asList().get(position));
  }

  @Override
  public long statedRows() {
    return table.rows();
  }

  @Override
  public void close() {
    table.close();
  }
}
