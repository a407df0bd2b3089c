package dev.garrison.data.tables.reading;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.logging.log4j.LogManager;

/** A way to store a table. Only {@link #open} may load a format's libraries. */
public interface FileFormat {
  /** The format of a file or folder, by its contents. Whatever no format claims is text. */
  static Optional<FileFormat> of(Path path) {
    try {
      for (FileFormat format :
          List.of(new ParquetFormat(), new WorkbookFormat(), new BinaryFormat())) {
        if (format.recognizes(path)) {
          return Optional.of(format);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      LogManager.getLogger().debug("the reader of text or images will report this", e);
    }
    return Optional.empty();
  }

  /** Opens a table in any format, and says which arguments do not apply to that. */
  static RowSource rows(Path path, TableFormat given, Expectation expected, Notes notes) {
    Optional<FileFormat> format = of(path);
    Set<String> ignored = format.map(FileFormat::ignoredArguments).orElse(Set.of("sheet"));
    given
        .layoutArguments()
        .filter(ignored::contains)
        .forEach(argument ->
            notes.info(argument + " does not apply to this kind of file, and is ignored"));
    return format.isPresent()
        ? format.get().open(path, given, expected, notes)
        : Records.open(path, given, expected.names(), notes);
  }

  /**
   * What helps to find the table in a file.
   *
   * @param names that its header should have
   * @param privately whether it is read under a privacy budget, where cells must not choose it
   */
  public record Expectation(List<String> names, boolean privately) {}

  boolean recognizes(Path path) throws IOException;

  /** Those of {@link TableFormat#layoutArguments} that mean nothing here. */
  Set<String> ignoredArguments();

  RowSource open(Path path, TableFormat given, Expectation expected, Notes notes);

  /** One file of a folder with the cells in its subfolders' names, if the format has such cells. */
  default Optional<RowSource> openPart(Path root, Path file, Notes notes) {
    return Optional.empty();
  }
}
