package dev.garrison.data.tables.reading;

import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.data.folders.ImageNames;
import dev.garrison.data.folders.PartFiles;
import dev.garrison.data.parquet.ParquetTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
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
    try {
      return Optional.of(new ParquetRows(ParquetTable.ofPart(root, file), notes));
    } catch (UserException e) {
      throw notes.refusal(e.getMessage()).because(e);
    }
  }

  @Override
  public RowSource open(Path path, TableFormat given, Expectation expected, Notes notes) {
    try {
      return new ParquetRows(new ParquetTable(path, PartFiles.of(path, notes::warn)), notes);
    } catch (IOException | UncheckedIOException e) {
      throw notes.refusal("cannot be read: " + Reason.of(e)).because(e);
    } catch (UserException e) {
      throw notes.refusal(e.getMessage()).because(e);
    }
  }
}
