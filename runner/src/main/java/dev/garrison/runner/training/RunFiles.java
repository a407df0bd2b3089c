package dev.garrison.runner.training;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.io.MoreFiles;
import dev.garrison.core.files.Durable;
import dev.garrison.runner.config.RunFileNames;
import dev.garrison.runner.stored.FallbackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The files that a run writes into its folder. They are recognized by name; other files are never
 * touched.
 */
final class RunFiles {
  private RunFiles() {}

  /**
   * Whether a folder has checkpoints, steps or evaluations of a run. A run killed before it wrote
   * any has left nothing worth keeping.
   */
  static boolean haveResults(Path dir) throws IOException {
    if (!Files.isDirectory(dir)) {
      return false;
    }
    for (Path file : MoreFiles.listFiles(dir)) {
      if (file.getFileName().toString().startsWith("model.ckpt-")) {
        return true;
      }
    }
    return hasLines(dir.resolve("metrics.csv"), 2) || hasLines(dir.resolve("eval"), 1);
  }

  /** Whether a file has at least {@code count} lines. */
  static boolean hasLines(Path file, int count) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (Stream<String> lines = Files.lines(file, ISO_8859_1)) {
      return lines.limit(count).count() == count;
    }
  }

  /** Deletes a run's files, the description last: until then it tells what the others are. */
  static void delete(Path dir) throws IOException {
    if (Files.deleteIfExists(dir.resolve(FallbackFile.PATH))) {
      delete(dir.resolve(FallbackFile.FOLDER));
    }

    Path description = dir.resolve(RunFolder.DESCRIPTION);
    for (Path file : MoreFiles.listFiles(dir)) {
      if (RunFileNames.include(file) && !file.equals(description)) {
        Durable.discard(file);
      }
    }
    Files.deleteIfExists(description);
  }
}
