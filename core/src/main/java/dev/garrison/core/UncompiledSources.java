package dev.garrison.core;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes Java sources that were given to {@code --plugins} in place of their classes. */
final class UncompiledSources {
  private UncompiledSources() {}

  /** The cause and the remedy, if this file or folder has sources and no class. */
  static Optional<String> problem(Path place) {
    try {
      if (has(place, ".class") || !has(place, ".java")) {
        return Optional.empty();
      }
    } catch (IOException | UncheckedIOException e) {
      // An unreadable subfolder may hold the classes, and the scan passes over it too
      return Optional.empty();
    }
    return Optional.of(
        "--plugins %s: has Java source but no compiled class; compile it with javac -d FOLDER as in docs/plugins.md, and give that folder"
            .formatted(place));
  }

  private static boolean has(Path place, String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(place.toRealPath())) {
      return files.anyMatch(file -> file.toString().endsWith(suffix) && Files.isRegularFile(file));
    }
  }
}
