package dev.garrison.data.folders;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.MultimapBuilder;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Applies the logs that writers keep in a table's folder, also when only a partition below that
 * folder is read. A refusal does not name the folder, which the caller does.
 */
public final class CommitLogs {
  private static final String EXPORT =
      "whose files include deleted rows; export it as plain Parquet";

  private static final String UNREAD_LISTS = "Garrison does not read its lists of files";
  private static final String MAPPED =
      "whose column mapping is ignored, so columns have the names in its files; if any was renamed, export it as plain Parquet";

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
    if (files.isEmpty() && isVersioned(folder)) {
      throw new UserException(
          "is a Delta Lake, Hudi or Iceberg table without data files; export it as plain Parquet");
    }
    Set<Path> stale = new HashSet<>();
    MissingFiles missing = new MissingFiles();
    ListMultimap<Path, Path> folders = byFolder(root, files);
    for (Path below : folders.keySet()) {
      List<Path> own = folders.get(below);
      List<Path> relative = Lists.transform(own, below::relativize);
      Consumer<Set<String>> listing = listed -> missing.compare(listed, Path.of(""), relative);
      if (isVersioned(below)) {
        listing.accept(checkWholeTable(root, below, own, warnings).currentFiles());
      }
      stale.addAll(SparkCommits.unlistedByStream(below, own, listing));
      stale.addAll(SparkCommits.uncommitted(below, own, listing));
    }
    List<Path> absolute = Lists.transform(files, file -> folder.resolve(root.relativize(file)));
    Path table = folder;
    while (isPartition(table) && !isVersioned(table)) {
      table = table.getParent();
      Path partition = table.relativize(folder);
      List<Path> relative = Lists.transform(absolute, table::relativize);
      stale.addAll(
          SparkCommits.unlistedByStream(
              table, files, listed -> missing.compare(listed, partition, relative)));
    }
    if (!isVersioned(folder)) {
      checkAbove(table, folder, absolute, missing, warnings);
    }
    missing.warning().ifPresent(warnings);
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

  /** Returns the log of a table at or below the root, if it proves all its files to be current. */
  private static DeltaLog checkWholeTable(
      Path root, Path table, List<Path> files, Consumer<String> warnings) throws IOException {
    String subject = subject(root, table, "Delta Lake, Hudi or Iceberg");
    if (!Files.isDirectory(table.resolve(DeltaLog.FOLDER))) {
      boolean deleted =
          isIceberg(table)
              ? DeletionEvidence.inIceberg(table)
              : DeletionEvidence.inHudi(table, files);
      throw deleted ? new UserException(subject + ", " + EXPORT) : unproven(subject, UNREAD_LISTS);
    }
    String delta = subject(root, table, "Delta Lake");
    DeltaLog log = new DeltaLog(table);
    List<Path> relative = Lists.transform(files, table::relativize);
    if (log.unsupported().isPresent()) {
      throw new UserException(
          "%s that needs %s, which Garrison lacks; export it as plain Parquet"
              .formatted(delta, log.unsupported().get()));
    } else if (log.showsDeletedRows(relative)) {
      throw new UserException(subject + ", " + EXPORT);
    } else if (log.problem().isPresent()) {
      throw unproven(subject, log.problem().get());
    } else if (table.equals(root) && log.mapsColumns()) {
      throw new UserException(
          "is a Delta Lake table with column mapping, so its files may name their columns otherwise; export it as plain Parquet");
    }
    DeltaLayout layout = new DeltaLayout(table, log);
    Optional<String> difference =
        layout.fileDifference(relative, 0).or(() -> layout.columnDifference(relative));
    if (difference.isPresent()) {
      throw unlike(delta, difference.get());
    } else if (log.mapsColumns()) {
      warnings.accept(delta + ", " + MAPPED);
    }
    return log;
  }

  private static String subject(Path root, Path table, String kind) {
    return table.equals(root)
        ? "is a " + kind + " table"
        : "holds the " + kind + " table " + Escape.excerpt(root.relativize(table).toString());
  }

  private static UserException unlike(String subject, String difference) {
    return new UserException(
        "%s, and %s; export it as plain Parquet".formatted(subject, difference));
  }

  /**
   * Refuses a partition whose cells would differ from the log's. Other columns only get a warning,
   * since the cells that are read are right.
   */
  private static void checkPartition(
      Path table, DeltaLog log, Path partition, List<Path> files, Consumer<String> warnings) {
    String subject = "is part of the Delta Lake table " + table;
    DeltaLayout layout = new DeltaLayout(table, log);
    Optional<String> difference = layout.fileDifference(files, partition.getNameCount());
    if (difference.isPresent()) {
      throw unlike(subject, difference.get());
    }
    layout
        .columnDifference(files)
        .ifPresent(column -> warnings.accept(unlike(subject, column).getMessage()));
    if (log.mapsColumns()) {
      warnings.accept(subject + ", " + MAPPED);
    }
  }

  private static UserException unproven(String subject, String reason) {
    return new UserException(
        "%s, and may hold deleted rows, since %s; export it as plain Parquet"
            .formatted(subject, Escape.oneLine(reason)));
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

  /**
   * Refuses a partition in which a deletion is seen, and warns if one cannot be ruled out.
   *
   * @param top the first folder from the partition upwards that is no partition
   */
  private static void checkAbove(
      Path top, Path partition, List<Path> files, MissingFiles missing, Consumer<String> warnings)
      throws IOException {
    Path table = top.endsWith("data") && isIceberg(top.getParent()) ? top.getParent() : top;
    boolean deleted;
    Optional<String> problem = Optional.of(UNREAD_LISTS);
    if (Files.isDirectory(table.resolve(DeltaLog.FOLDER))) {
      DeltaLog log = new DeltaLog(table);
      List<Path> relative = Lists.transform(files, table::relativize);
      deleted = log.showsDeletedRows(relative);
      problem = log.problem().or(() -> log.unsupported().map(need -> "it needs " + need));
      if (!deleted && problem.isEmpty()) {
        checkPartition(table, log, table.relativize(partition), relative, warnings);
      }
      missing.compare(log.currentFiles(), table.relativize(partition), relative);
    } else if (isIceberg(table)) {
      deleted = DeletionEvidence.inIceberg(table);
    } else if (isVersioned(table)
        || Files.exists(partition.resolve(".hoodie_partition_metadata"))) {
      // Hudi's partitions may also have plain names, like 2026/01
      table = tableAbove(table).orElse(table);
      deleted = DeletionEvidence.inHudi(table, files);
    } else {
      warnOfTableAbove(top, warnings);
      return;
    }
    String subject = "is part of the Delta Lake, Hudi or Iceberg table " + table;
    if (deleted) {
      throw new UserException(subject + ", " + EXPORT);
    } else if (problem.isPresent()) {
      warnings.accept(
          "%s, and may hold deleted rows, since %s; unless rows were only appended, export it as plain Parquet"
              .formatted(subject, Escape.oneLine(problem.get())));
    }
  }

  /** What lies there may as well be an export that has nothing to do with the log. */
  private static void warnOfTableAbove(Path start, Consumer<String> warnings) throws IOException {
    tableAbove(start)
        .ifPresent(table ->
            warnings.accept(
                "lies within the Delta Lake, Hudi or Iceberg table %s, and may hold deleted rows; if it is part of that table, export it as plain Parquet"
                    .formatted(table)));
  }

  private static Optional<Path> tableAbove(Path start) throws IOException {
    for (Path folder = start; folder != null; folder = folder.getParent()) {
      if (isVersioned(folder)) {
        return Optional.of(folder);
      }
    }
    return Optional.empty();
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
        && !LogFiles.named(metadata, DeletionEvidence.ICEBERG_METADATA).isEmpty();
  }
}
