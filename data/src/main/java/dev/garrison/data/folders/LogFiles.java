package dev.garrison.data.folders;

import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonStreamParser;
import dev.garrison.core.UserException;
import dev.garrison.data.parquet.PartNames;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds and parses the files of a log. */
final class LogFiles {
  private LogFiles() {}

  /** A folder's entries whose names match, sorted; none if there is no such folder. */
  static List<Path> named(Path folder, String pattern) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    Predicate<String> matches = Pattern.compile(pattern).asMatchPredicate();
    return MoreFiles.listFiles(folder).stream()
        .filter(file -> matches.test(name(file)))
        .sorted()
        .toList();
  }

  static String name(Path file) {
    return file.getFileName().toString();
  }

  /** Returns the last name of a key or URI. */
  static String name(String key) {
    return key.substring(key.lastIndexOf('/') + 1);
  }

  /**
   * Reduces a path or URI to its partitions' folders and its last name, which outlast a move. It is
   * fully decoded, since writers differ in how often they escape a partition's value.
   */
  static String key(String path) {
    List<String> names = Splitter.on('/').splitToList(path);
    int first = names.size() - 1;
    while (first > 0 && decoded(names.get(first - 1)).contains("=")) {
      first--;
    }
    return decoded(String.join("/", names.subList(first, names.size())));
  }

  private static String decoded(String text) {
    String plain = PartNames.unescaped(text);
    return plain.equals(text) ? text : decoded(plain);
  }

  /** Hands over the JSON objects of a file, which may begin with a version such as v1. */
  static void read(Path file, Consumer<JsonObject> each) throws IOException {
    try (BufferedReader in = Files.newBufferedReader(file)) {
      JsonStreamParser values = new JsonStreamParser(in);
      while (values.hasNext()) {
        JsonElement value = values.next();
        if (!value.isJsonPrimitive() || !value.getAsString().matches("v\\d+")) {
          each.accept(value.getAsJsonObject());
        }
      }
    } catch (RuntimeException e) {
      // Gson answers an unexpected shape with any unchecked exception
      throw new UserException(
          "its writer's log %s is damaged, so the current files are unknown; write the table again"
              .formatted(file),
          e);
    }
  }
}
