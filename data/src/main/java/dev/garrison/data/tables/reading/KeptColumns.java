package dev.garrison.data.tables.reading;

import dev.garrison.data.output.KeptCell;
import dev.garrison.data.output.KeptColumn;
import dev.garrison.data.output.OutputColumn;
import dev.garrison.data.parquet.ParquetTable;
import dev.garrison.experiments.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Copies the columns that {@code --keep} names, as the file stores them. A Parquet input's values
 * come from a second pass over those columns, since decoding loses bits and types. Only the label
 * follows a mapping, so that it can be compared with the predictions. Not thread-safe.
 */
public final class KeptColumns implements AutoCloseable {
  private final TableFile file;
  private final List<Integer> positions;
  private final Optional<ParquetTable> undecoded;
  private final Optional<Integer> label;

  /** Takes columns by name or position; each may be a list like a+b. */
  public KeptColumns(TableFile file, Schema schema, List<String> columns) {
    this.file = file;
    ColumnNames names = file.names();
    positions =
        columns.stream()
            .flatMap(list -> names.split(list).stream())
            .map(name -> names.resolve("--keep", name))
            .distinct()
            .toList();
    positions.forEach(file::checkFlat);
    label = isEmpty() ? Optional.empty() : names.find(schema.label().name());
    undecoded =
        isEmpty()
            ? Optional.empty()
            : file.parquet()
                .map(table -> table.undecoded(positions.stream().map(table::name).toList()));
  }

  public boolean isEmpty() {
    return positions.isEmpty();
  }

  public List<KeptColumn> columns() {
    return positions.stream().map(this::column).toList();
  }

  private KeptColumn column(int position) {
    String name = file.names().get(position);
    if (undecoded.isEmpty() || isMappedLabel(position)) {
      return KeptColumn.ofText(name);
    }
    ParquetTable table = undecoded.get();
    String storedName = table.name(position);
    OutputColumn.Type type =
        Optional.ofNullable(table.plainNumbers().get(storedName))
            .map(whole -> whole ? OutputColumn.Type.LONG : OutputColumn.Type.DOUBLE)
            .orElse(OutputColumn.Type.TEXT);
    return new KeptColumn(name, type, table.storedType(storedName));
  }

  private boolean isMappedLabel(int position) {
    return label.equals(Optional.of(position))
        && file.mappingOf(position).filter(entry -> !entry.replacements().isEmpty()).isPresent();
  }

  /** Returns a row's kept cells. It must get each of the file's rows once, in order. */
  public List<KeptCell> next(Row row) {
    Optional<Object[]> values = undecoded.map(ParquetTable::next);
    if (undecoded.isPresent() && values.isEmpty()) {
      throw file.notes().refusal("has changed while it was read; repeat the command");
    }
    List<KeptCell> cells = new ArrayList<>();
    for (int position : positions) {
      if (isMappedLabel(position)) {
        cells.add(new KeptCell(unlessEmpty(row.cell(position)), Optional.empty()));
      } else {
        Optional<byte[]> plain =
            values.map(all -> all[position] instanceof byte[] bytes ? bytes : null);
        cells.add(new KeptCell(storedText(row.written(), position, plain.isPresent()), plain));
      }
    }
    return cells;
  }

  private static Optional<String> storedText(List<String> cells, int position, boolean hasValue) {
    if (position >= cells.size()) {
      return Optional.empty();
    } else if (cells instanceof StoredCells typed && typed.value(position) instanceof String text) {
      // Only Parquet tells an empty string from a missing one
      return hasValue ? Optional.of(text) : unlessEmpty(text);
    }
    return unlessEmpty(
        cells instanceof VerbatimText.Cells padded
            ? padded.verbatim(position)
            : cells.get(position));
  }

  private static Optional<String> unlessEmpty(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  @Override
  public void close() {
    undecoded.ifPresent(ParquetTable::close);
  }
}
