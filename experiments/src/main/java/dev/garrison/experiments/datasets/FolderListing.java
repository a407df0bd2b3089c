package dev.garrison.experiments.datasets;

import dev.garrison.core.Reason;
import dev.garrison.core.text.Phrases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Says what is in a folder, to a person who expected something else there. */
final class FolderListing {
  private static final int NAMED = 6;

  private FolderListing() {}

  /** {@code has cats, dogs and 3 more}, {@code is empty}, {@code no such folder} or the like. */
  static String of(Path folder) {
    if (!Files.isDirectory(folder)) {
      return Files.exists(folder) ? "not a folder" : "no such folder";
    }
    try (Stream<Path> files = Files.list(folder)) {
      List<String> names = files.map(file -> file.getFileName().toString()).sorted().toList();
      return names.isEmpty() ? "is empty" : "has " + Phrases.firstFew(names, NAMED, name -> name);
    } catch (IOException e) {
      return "cannot be read: " + Reason.of(e);
    }
  }
}
