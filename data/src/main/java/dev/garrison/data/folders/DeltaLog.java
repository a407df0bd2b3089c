package dev.garrison.data.folders;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.data.parquet.NestedStrings;
import dev.garrison.data.parquet.PartNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files of a Delta Lake table, according to its latest checkpoint and the commits after it.
 * Immutable once read.
 */
final class DeltaLog {
  static final String FOLDER = "_delta_log";

  /** The key in a column's metadata that gives its name in the files. */
  static final String PHYSICAL_NAME = "delta.columnMapping.physicalName";

  /** Matches a checkpoint in one file, in numbered parts, or with a UUID and perhaps sidecars. */
  private static final Pattern CHECKPOINT =
      Pattern.compile(
          "00\\d{18}\\.checkpoint(?:\\.\\d{10}\\.(\\d{10})|\\.[\\p{XDigit}-]{36})?\\.(?:parquet|json)");

  private static final String ADD = "add.path";
  private static final String DELETION_VECTOR = "add.deletionVector.storageType";
  private static final String REMOVE = "remove.path";
  private static final String SIDECAR = "sidecar.path";
  private static final String SCHEMA = "metaData.schemaString";
  private static final String PARTITION_VALUES = "add.partitionValues";
  private static final String READER_VERSION = "protocol.minReaderVersion";
  private static final String READER_FEATURES = "protocol.readerFeatures";
  private static final ImmutableSet<String> FIELDS =
      ImmutableSet.of(
          ADD,
          DELETION_VECTOR,
          PARTITION_VALUES,
          REMOVE,
          SIDECAR,
          SCHEMA,
          READER_VERSION,
          READER_FEATURES);

  private static final ImmutableSet<String> READER_VERSIONS = ImmutableSet.of("1", "2", "3");

  /**
   * The reader features of Delta's PROTOCOL.md that cannot change a table unnoticed. Mapped columns
   * and deletion vectors are checked where they are used, a variant is a nested column, and a wider
   * type keeps the values.
   */
  private static final ImmutableSet<String> KNOWN_FEATURES =
      ImmutableSet.of(
          "columnMapping",
          "deletionVectors",
          "timestampNtz",
          "typeWidening",
          "typeWidening-preview",
          "v2Checkpoint",
          "vacuumProtocolCheck",
          "variantShredding",
          "variantShredding-preview",
          "variantType",
          "variantType-preview");

  private final Path folder;

  /** The {@link LogFiles#key keys} of the table's current files. */
  private final Set<String> current = new HashSet<>();

  /** The keys of files that were removed, or that have a deletion vector. */
  private final Set<String> deleted = new HashSet<>();

  /** The partition values of the current files, by their decoded paths. */
  private final Map<String, Map<String, String>> partitionValues = new HashMap<>();

  private Optional<String> problem = Optional.empty();
  private Optional<String> schema = Optional.empty();
  private Optional<String> unsupported = Optional.empty();

  /** Reads as much of a table's log as possible. */
  DeltaLog(Path table) {
    folder = table.resolve(FOLDER);
    try {
      replay();
    } catch (IOException e) {
      problem = Optional.of(FOLDER + " cannot be listed");
    }
  }

  /** Returns why the log is only partly known, or empty if it was read completely. */
  Optional<String> problem() {
    return problem;
  }

  /** Returns whether columns can be renamed or dropped without a change to the files. */
  boolean mapsColumns() {
    return schema.filter(text -> text.contains(PHYSICAL_NAME)).isPresent();
  }

  /** Returns the JSON of the table's latest schema. */
  Optional<String> schema() {
    return schema;
  }

  /** Returns what the table's latest protocol requires of a reader, and Garrison lacks. */
  Optional<String> unsupported() {
    return unsupported;
  }

  /** Returns the current files' partition values by their decoded paths. A null is empty. */
  Map<String, Map<String, String>> partitionValues() {
    return Map.copyOf(partitionValues);
  }

  /** Returns the keys of the current files, or none if the log is only partly known. */
  Set<String> currentFiles() {
    return problem.isEmpty() ? Set.copyOf(current) : Set.of();
  }

  /**
   * Returns whether any of these files is known to hold rows that the table lacks. That includes a
   * file that a complete log does not list, since checkpoints forget old removals.
   *
   * @param files relative to the table's folder
   */
  boolean showsDeletedRows(List<Path> files) {
    Set<String> names = current.stream().map(LogFiles::name).collect(Collectors.toSet());
    Set<String> deletedNames = deleted.stream().map(LogFiles::name).collect(Collectors.toSet());
    for (Path file : files) {
      String key = LogFiles.key(file.toString());
      // In a partition's folder that was renamed, only the file's name still matches
      String name = LogFiles.name(key);
      if (current.contains(key)
          ? deleted.contains(key)
          : deletedNames.contains(name) || (problem.isEmpty() && !names.contains(name))) {
        return true;
      }
    }
    return false;
  }

  private void replay() throws IOException {
    NavigableMap<Long, Path> commits = new TreeMap<>();
    LogFiles.named(folder, "00\\d{18}\\.json").forEach(file -> commits.put(version(file), file));
    List<Path> checkpoint = latestCheckpoint();
    long next = 0;
    boolean hasAllCommits = !commits.isEmpty() && commits.lastKey() == commits.size() - 1;
    if (!checkpoint.isEmpty()
        && (!hasAllCommits || version(checkpoint.get(0)) > commits.lastKey())) {
      apply(checkpoint);
      next = problem.isEmpty() ? version(checkpoint.get(0)) + 1 : 0;
    } else if (commits.isEmpty()) {
      problem = Optional.of(FOLDER + " has no commit");
    }
    for (Path commit : commits.tailMap(next).values()) {
      if (version(commit) != next && problem.isEmpty()) {
        problem = Optional.of(FOLDER + " lacks version " + next);
      }
      apply(List.of(commit));
      next++;
    }
  }

  private static long version(Path file) {
    return Long.parseLong(LogFiles.name(file).substring(0, 20));
  }

  /** Returns the files of the latest checkpoint that has all its parts, or none. */
  private List<Path> latestCheckpoint() throws IOException {
    List<Path> latest = List.of();
    Map<List<Long>, List<Path>> found = new HashMap<>();
    for (Path file : LogFiles.named(folder, CHECKPOINT.pattern())) {
      Matcher name = CHECKPOINT.matcher(LogFiles.name(file));
      long count = name.matches() && name.group(1) != null ? Long.parseLong(name.group(1)) : 1;
      List<Path> parts =
          found.computeIfAbsent(List.of(version(file), count), unused -> new ArrayList<>());
      parts.add(file);
      if (parts.size() == count) {
        latest = List.copyOf(parts);
      }
    }
    return latest;
  }

  /** Applies one version. Its actions have no order, and may remove and add the same file. */
  private void apply(List<Path> files) {
    List<ListMultimap<String, String>> actions = new ArrayList<>();
    files.forEach(file -> read(file, actions));
    for (ListMultimap<String, String> action : List.copyOf(actions)) {
      for (String sidecar : action.get(SIDECAR)) {
        read(folder.resolve("_sidecars").resolve(LogFiles.name(sidecar)), actions);
      }
    }
    for (ListMultimap<String, String> action : actions) {
      for (String path : action.get(REMOVE)) {
        String key = LogFiles.key(path);
        current.remove(key);
        deleted.add(key);
        partitionValues.remove(PartNames.unescaped(path));
      }
    }
    for (ListMultimap<String, String> action : actions) {
      action.get(SCHEMA).forEach(text -> schema = Optional.of(text));
      for (String version : action.get(READER_VERSION)) {
        unsupported = unsupported(version, action.get(READER_FEATURES));
      }
      action.get(ADD).forEach(path -> add(path, action));
    }
  }

  private void add(String path, ListMultimap<String, String> action) {
    String key = LogFiles.key(path);
    current.add(key);
    // Some writers give a file without a vector an empty one
    if (action.get(DELETION_VECTOR).stream().allMatch(String::isEmpty)) {
      deleted.remove(key);
    } else {
      deleted.add(key);
    }
    Map<String, String> values = new HashMap<>();
    Lists.partition(action.get(PARTITION_VALUES), 2)
        .forEach(entry -> values.put(entry.get(0), Iterables.getLast(entry)));
    partitionValues.put(PartNames.unescaped(path), Map.copyOf(values));
  }

  private static Optional<String> unsupported(String version, List<String> features) {
    if (!READER_VERSIONS.contains(version)) {
      return Optional.of("reader version " + Escape.excerpt(version));
    }
    return features.stream()
        .filter(feature -> !KNOWN_FEATURES.contains(feature))
        .findFirst()
        .map(feature -> "the reader feature " + Escape.excerpt(feature));
  }

  private void read(Path file, List<ListMultimap<String, String>> actions) {
    try {
      if (LogFiles.name(file).endsWith(".json")) {
        LogFiles.read(file, action -> actions.add(fields(action)));
      } else {
        NestedStrings.read(file, FIELDS, actions::add);
      }
    } catch (IOException | UserException e) {
      problem = Optional.of(folder.getParent().relativize(file) + " cannot be read");
    }
  }

  /** Flattens a commit's action as {@link NestedStrings} does a checkpoint's row. */
  private static ListMultimap<String, String> fields(JsonObject action) {
    ListMultimap<String, String> fields = ArrayListMultimap.create();
    for (String kind : List.of("add", "remove", "sidecar")) {
      if (action.get(kind) instanceof JsonObject file) {
        fields.put(kind + ".path", file.get("path").getAsString());
      }
    }
    if (action.get("add") instanceof JsonObject file) {
      if (file.get("deletionVector") instanceof JsonObject vector) {
        fields.put(DELETION_VECTOR, vector.toString());
      }
      if (file.get("partitionValues") instanceof JsonObject values) {
        for (Map.Entry<String, JsonElement> entry : values.entrySet()) {
          JsonElement value = entry.getValue();
          fields.put(PARTITION_VALUES, entry.getKey());
          fields.put(PARTITION_VALUES, value.isJsonNull() ? "" : value.getAsString());
        }
      }
    }
    if (action.get("metaData") instanceof JsonObject table && table.has("schemaString")) {
      fields.put(SCHEMA, table.get("schemaString").getAsString());
    }
    if (action.get("protocol") instanceof JsonObject protocol) {
      fields.put(READER_VERSION, protocol.get("minReaderVersion").getAsString());
      if (protocol.get("readerFeatures") instanceof JsonArray features) {
        features.forEach(feature -> fields.put(READER_FEATURES, feature.getAsString()));
      }
    }
    return fields;
  }
}
