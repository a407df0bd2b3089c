package dev.garrison.runner.training;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.garrison.runner.config.RunFileNames;
import dev.garrison.runner.stored.FallbackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    try (Stream<Path> files = Files.list(dir)) {
      if (files.anyMatch(file -> file.getFileName().toString().startsWith("model.ckpt-"))) {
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
    List<Path> files;
    try (Stream<Path> all = Files.list(dir)) {
      files = all.filter(RunFileNames::include).toList();
    }
    Path description = dir.resolve(RunFolder.DESCRIPTION);
    for (Path file : files) {
      if (!file.equals(description)) {
        MoreFiles.deleteRecursively(file, RecursiveDeleteOption.ALLOW_INSECURE);
      }
    }
    Files.deleteIfExists(description);
  }
}
