package dev.garrison.data.folders;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.data.parquet.NestedStrings;
import dev.garrison.data.parquet.PartNames;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.logging.log4j.LogManager;

/**
 * Compares a Delta table's files and folders with its log. Garrison takes columns from the files'
 * footers and partition values from the folders' names, but the protocol takes both from the log,
 * and lets a writer name the folders freely. Paths are relative to the table. Not thread-safe.
 */
final class DeltaLayout {
  private final Path table;

  /** The type of each column, by its name in the files; empty if the log has no schema. */
  private final Map<String, String> types;

  private final Map<String, Map<String, String>> partitionValues;
  private final ImmutableListMultimap<String, String> pathsByKey;
  private final ImmutableListMultimap<String, String> pathsByName;
  private final Map<Path, Optional<List<String>>> footers = new HashMap<>();

  /** Takes a complete log, in which no file is known to be deleted. */
  DeltaLayout(Path table, DeltaLog log) {
    this.table = table;
    types = log.schema().map(DeltaLayout::types).orElse(Map.of());
    partitionValues = log.partitionValues();
    Set<String> paths = new TreeSet<>(partitionValues.keySet());
    pathsByKey = Multimaps.index(paths, LogFiles::key);
    pathsByName = Multimaps.index(paths, path -> LogFiles.name(LogFiles.key(path)));
  }

  private static Map<String, String> types(String schema) {
    Map<String, String> types = new HashMap<>();
    try {
      JsonObject struct = JsonParser.parseString(schema).getAsJsonObject();
      for (JsonElement element : struct.getAsJsonArray("fields")) {
        JsonObject field = element.getAsJsonObject();
        JsonElement name =
            field.get("metadata") instanceof JsonObject notes && notes.has(DeltaLog.PHYSICAL_NAME)
                ? notes.get(DeltaLog.PHYSICAL_NAME)
                : field.get("name");
        String type =
            field.get("type") instanceof JsonPrimitive text ? text.getAsString() : "nested";
        types.put(name.getAsString(), type);
      }
    } catch (RuntimeException e) {
      // Gson answers an unexpected shape with any unchecked exception
      throw new UserException("the schema in its Delta log is damaged; write the table again", e);
    }
    return types;
  }

  /**
   * Describes the first file that the log does not list, or whose folders give other partition
   * values than the log.
   *
   * @param skipped the number of leading folders that give no cells, since the user named them
   */
  Optional<String> fileDifference(List<Path> files, int skipped) {
    Set<String> found = new HashSet<>();
    for (Path file : files) {
      Optional<String> path = listedPath(file);
      if (path.isEmpty() || !found.add(path.get())) {
        return Optional.of("its log does not list " + unlistedCopy(file, path, files));
      }
      Optional<String> difference = valueDifference(file, skipped, partitionValues.get(path.get()));
      if (difference.isPresent()) {
        return difference;
      }
    }
    // A missing file gets a warning elsewhere, unless a namesake in another folder hides it
    for (Path file : files) {
      for (String path : pathsByKey.get(LogFiles.key(file.toString()))) {
        if (!found.contains(path)) {
          return Optional.of("it lacks " + Escape.oneLine(path));
        }
      }
    }
    return Optional.empty();
  }

  /** Of two files that stand for one path of the log, names one that is not at that path. */
  private String unlistedCopy(Path file, Optional<String> path, List<Path> files) {
    Path copy =
        files.stream()
            .filter(other -> listedPath(other).equals(path))
            .filter(other -> !partitionValues.containsKey(other.toString()))
            .findFirst()
            .orElse(file);
    return Escape.oneLine(copy.toString());
  }

  /** Finds a file in the log, also if the table has moved or a partition's folder was renamed. */
  private Optional<String> listedPath(Path file) {
    if (partitionValues.containsKey(file.toString())) {
      return Optional.of(file.toString());
    }
    String key = LogFiles.key(file.toString());
    List<String> paths =
        pathsByKey.containsKey(key) ? pathsByKey.get(key) : pathsByName.get(LogFiles.name(key));
    return paths.stream()
        .max(
            Comparator.comparingInt(path -> Strings.commonSuffix("/" + path, "/" + file).length()));
  }

  private Optional<String> valueDifference(Path file, int skipped, Map<String, String> logged) {
    if (types.isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> named = PartNames.partition(file.subpath(skipped, file.getNameCount()));
    Set<String> fixed = Sets.difference(PartNames.partition(file).keySet(), named.keySet());
    Set<String> columns = new TreeSet<>(Sets.union(named.keySet(), logged.keySet()));
    columns.removeAll(fixed);
    // The reader prefers a column within the file to a folder's name
    storedColumns(file).ifPresent(columns::removeAll);
    for (String column : columns) {
      String name = Escape.excerpt(column);
      String where = Escape.oneLine(file.toString());
      if (!named.containsKey(column)) {
        return Optional.of(
            "only its log has the partition column %s, not the path %s".formatted(name, where));
      } else if (!logged.containsKey(column)) {
        return Optional.of(
            "its log has no partition column %s, unlike the path %s".formatted(name, where));
      } else if (!isSame(types.getOrDefault(column, ""), named.get(column), logged.get(column))) {
        return Optional.of(
            "its log gives %s the value \"%s\", unlike the path %s"
                .formatted(name, Escape.excerpt(logged.get(column)), where));
      }
    }
    return Optional.empty();
  }

  /** Writers have several notations for a number or a time. */
  private static boolean isSame(String type, String first, String second) {
    if (first.equals(second)) {
      return true;
    } else if (type.startsWith("timestamp")) {
      return plainTime(first).equals(plainTime(second));
    }
    try {
      return type.matches("byte|short|integer|long|float|double|decimal.*")
          && new BigDecimal(first).compareTo(new BigDecimal(second)) == 0;
    } catch (NumberFormatException notNumbers) {
      return false;
    }
  }

  /** Writes 1970-01-01T00:00:00.500Z as 1970-01-01 00:00:00.5. */
  private static String plainTime(String time) {
    String local = time.replace('T', ' ').replace("Z", "");
    return local.contains(".") ? local.replaceFirst("\\.?0*$", "") : local;
  }

  /** Describes the first column that a file has and the schema lacks, or the reverse. */
  Optional<String> columnDifference(List<Path> files) {
    return files.stream()
        .filter(_ -> !types.isEmpty())
        .flatMap(
            file -> storedColumns(file).flatMap(stored -> columnDifference(file, stored)).stream())
        .findFirst();
  }

  private Optional<String> columnDifference(Path file, List<String> stored) {
    Set<String> read = Sets.union(Set.copyOf(stored), PartNames.partition(file).keySet());
    // The protocol recommends that readers drop a column of the type void
    return new TreeSet<>(Sets.symmetricDifference(read, types.keySet()))
        .stream()
            .filter(column -> !"void".equals(types.get(column)))
            .findFirst()
            .map(column ->
                (read.contains(column)
                        ? "its log lacks the column %s, which %s has"
                        : "its log has the column %s, which %s lacks")
                    .formatted(Escape.excerpt(column), Escape.oneLine(file.toString())));
  }

  /** Returns empty for a damaged file, which its reader then refuses with the cause. */
  private Optional<List<String>> storedColumns(Path file) {
    return footers.computeIfAbsent(
        file,
        path -> {
          try {
            return Optional.of(NestedStrings.columns(table.resolve(path)));
          } catch (IOException e) {
            LogManager.getLogger().debug("the columns of {} are unknown", path, e);
            return Optional.empty();
          }
        });
  }
}
