package dev.garrison.experiments.internal.folders;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Escape;
import dev.garrison.core.internal.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Applies the logs that writers keep in a table's folder, also when only a partition below that
 * folder is read. A refusal does not name the folder, which the caller does.
 */
@Internal
public final class CommitLogs {
  private static final String EXPORT =
      "whose files include deleted rows; export it as plain Parquet";

  private CommitLogs() {}

  /**
   * Those of a folder's files that hold its current rows.
   *
   * @param files all below the root, which may also be a single file
   * @throws UserException if that cannot be told
   */
  public static List<Path> current(Path root, List<Path> files, Consumer<String> warnings)
      throws IOException {
    if (!Files.isDirectory(root)) {
      if (Files.isRegularFile(root)) {
        warnOfTableAbove(root.toAbsolutePath().normalize().getParent(), warnings);
      }
      return files;
    }
    Path folder = root.toRealPath();
    if (isVersioned(folder) || Files.exists(folder.resolve(".hoodie_partition_metadata"))) {
      throw new UserException("is a Delta Lake, Hudi or Iceberg table, " + EXPORT);
    }
    Set<Path> stale = new HashSet<>();
    ListMultimap<Path, Path> folders = byFolder(root, files);
    for (Path below : folders.keySet()) {
      if (isVersioned(below)) {
        throw new UserException(
            "holds the Delta Lake, Hudi or Iceberg table %s, %s"
                .formatted(Escape.excerpt(root.relativize(below).toString()), EXPORT));
      }
      List<Path> own = folders.get(below);
      stale.addAll(SparkCommits.unlistedByStream(below, own));
      stale.addAll(SparkCommits.uncommitted(below, own));
    }
    Path table = folder;
    while (isPartition(table)) {
      table = table.getParent();
      stale.addAll(SparkCommits.unlistedByStream(table, files));
    }
    checkAbove(table, files, warnings);
    if (!stale.isEmpty() && stale.size() == files.size()) {
      throw new UserException(
          "its writer's log lists none of its files as current; write it again");
    } else if (!stale.isEmpty()) {
      warnings.accept(
          "leaves out %d of its %d files, like %s, since their writer's log does not list them as current"
              .formatted(
                  stale.size(),
                  files.size(),
                  root.relativize(
                      files.stream().filter(stale::contains).findFirst().orElseThrow())));
    }
    return files.stream().filter(file -> !stale.contains(file)).toList();
  }

  /** The files at any depth below the root, and below each folder on the way to them. */
  private static ListMultimap<Path, Path> byFolder(Path root, List<Path> files) {
    ListMultimap<Path, Path> folders = MultimapBuilder.treeKeys().arrayListValues().build();
    folders.putAll(root, files);
    for (Path file : files) {
      Path relative = root.relativize(file);
      for (int depth = 1; depth < relative.getNameCount(); depth++) {
        folders.put(root.resolve(relative.subpath(0, depth)), file);
      }
    }
    return folders;
  }

  private static boolean isPartition(Path folder) {
    return folder.getParent() != null && folder.getFileName().toString().contains("=");
  }

  /** Takes the first folder from the root upwards that is no partition. */
  private static void checkAbove(Path top, List<Path> files, Consumer<String> warnings)
      throws IOException {
    Path table = top.endsWith("data") && isIceberg(top.getParent()) ? top.getParent() : top;
    if (!isVersioned(table)) {
      warnOfTableAbove(top, warnings);
    } else if (!DeltaLog.listsAsWhole(table, files)) {
      throw new UserException(
          "is part of the Delta Lake, Hudi or Iceberg table %s, %s".formatted(table, EXPORT));
    }
  }

  /** What lies there may as well be an export that has nothing to do with the log. */
  private static void warnOfTableAbove(Path start, Consumer<String> warnings) throws IOException {
    for (Path folder = start; folder != null; folder = folder.getParent()) {
      if (isVersioned(folder)) {
        warnings.accept(
            "lies within the Delta Lake, Hudi or Iceberg table %s, and may hold deleted rows; if it is part of that table, export it as plain Parquet"
                .formatted(folder));
        return;
      }
    }
  }

  private static boolean isVersioned(Path folder) throws IOException {
    return Files.isDirectory(folder.resolve(DeltaLog.FOLDER))
        || Files.isDirectory(folder.resolve(".hoodie"))
        || isIceberg(folder);
  }

  private static boolean isIceberg(Path folder) throws IOException {
    Path metadata = folder.resolve("metadata");
    return Files.isDirectory(folder.resolve("data"))
        && Files.isReadable(metadata)
        && !LogFiles.named(metadata, ".*\\.metadata\\.json(\\.gz)?").isEmpty();
  }
}
