package dev.garrison.data.tables.reading;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.data.folders.ImageNames;
import dev.garrison.data.folders.PartFiles;
import dev.garrison.data.parquet.ColumnType;
import dev.garrison.data.parquet.ParquetTable;
import dev.garrison.experiments.schema.TableLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A Parquet file, or a folder of them. */
final class ParquetFormat implements FileFormat {
  @Override
  public boolean recognizes(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      // The byte after the mark tells it from a text whose first column is called PAR1
      return PartFiles.beginsWith(path, "PAR1\u0015")
          || (isNamedSo(path) && PartFiles.beginsWith(path, "PAR1", "PARE"));
    }
    boolean found = false;
    try (Stream<Path> all = PartFiles.walk(path)) {
      for (Iterator<Path> files = all.iterator(); files.hasNext(); ) {
        Path file = files.next();
        if (ImageNames.matches(file.toString())) {
          return false;
        }
        found = found || isNamedSo(file) || recognizes(file);
      }
    }
    return found;
  }

  private static boolean isNamedSo(Path file) {
    return file.toString().endsWith(".parquet");
  }

  @Override
  public Set<String> ignoredArguments() {
    return Set.of("separator", "encoding", "skip-lines", "header:false", "sheet");
  }

  @Override
  public Optional<RowSource> openPart(Path root, Path file, Notes notes) {
    return Optional.of(rows(() -> ParquetTable.ofPart(root, file), notes));
  }

  @Override
  public RowSource open(Path path, TableFormat given, Expectation expected, Notes notes) {
    return rows(() -> new ParquetTable(path, PartFiles.of(path, notes::warn)), notes);
  }

  private static RowSource rows(UncheckedIo.Source<ParquetTable> opener, Notes notes) {
    ParquetTable table = read(opener, notes);
    if (!table.unreadableNotes().isEmpty()) {
      notes.warn(
          "its notes on the columns cannot be read (%s), so units of durations and time zones may be lost; write it again",
          Notes.some(table.unreadableNotes()));
    }
    ImmutableMap<String, ColumnType> columns = table.columns();
    if (columns.size() > TableLimits.COLUMNS) {
      throw notes.refusal(
          "has more than the limit of %d columns; store such data as arrays (npz)",
          TableLimits.COLUMNS);
    }
    Supplier<Object[]> cells = () -> read(table::next, notes);
    return new TypedRows("", columns.keySet().asList(), columns.values().asList(), cells)
        .source(table::close, Optional.of(table));
  }

  /** Adds the table's name to any refusal. */
  private static <T> T read(UncheckedIo.Source<T> reading, Notes notes) {
    try {
      return reading.get();
    } catch (IOException | UncheckedIOException e) {
      throw notes.refusal("cannot be read: " + Reason.of(e)).because(e);
    } catch (UserException e) {
      throw notes.refusal(e.getMessage()).because(e);
    }
  }
}
