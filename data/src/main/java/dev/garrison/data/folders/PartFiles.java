package dev.garrison.data.folders;

import com.google.common.collect.Streams;
import dev.garrison.core.UserException;
import dev.garrison.data.parquet.PartNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/** The files of a data set that Spark, pandas or Hive wrote as a folder. */
public final class PartFiles {
  private PartFiles() {}

  /**
   * The files below a folder in their order, or the path itself if it is a file.
   *
   * @throws UserException without the folder's name, if its files are not simply its rows
   */
  public static List<Path> of(Path root) throws IOException {
    return of(root, warning -> LogManager.getLogger().debug("{}: {}", root, warning));
  }

  /** The same for the caller that tells the user what a writer's log has left out. */
  public static List<Path> of(Path root, Consumer<String> warnings) throws IOException {
    if (Files.isDirectory(root.resolve("_temporary"))) {
      throw new UserException(
          "has a folder _temporary, so its writer has not finished; wait, or write it again");
    }
    try (Stream<Path> files = walk(root)) {
      return CommitLogs.current(
          root,
          files.sorted(Comparator.comparing(Path::toString, PartNames.ORDER)).toList(),
          warnings);
    }
  }

  /** The same files, lazily and in any order. The caller closes the stream. */
  @SuppressWarnings("StreamResourceLeak")
  public static Stream<Path> walk(Path root) throws IOException {
    return Files.walk(root, FileVisitOption.FOLLOW_LINKS)
        .filter(path -> !Files.isDirectory(path))
        .filter(path ->
            Streams.stream(root.relativize(path))
                .map(Path::toString)
                .noneMatch(PartFiles::isHidden));
  }

  /** Like _SUCCESS and checksums. */
  private static boolean isHidden(String name) {
    return name.startsWith(".") || (name.startsWith("_") && !name.contains("="));
  }

  /** Whether a regular file begins with one of some marks. A pipe is left untouched. */
  public static boolean beginsWith(Path file, String... marks) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return Stream.of(marks)
          .anyMatch(new String(in.readNBytes(Long.BYTES), StandardCharsets.ISO_8859_1)::startsWith);
    }
  }
}
