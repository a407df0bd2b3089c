package dev.garrison.data.folders;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the files that a failed, repeated or replaced job of Spark has left behind. */
final class SparkCommits {
  /** Databricks names a file after its transaction. */
  private static final Pattern TRANSACTION = Pattern.compile("tid-(\\d+)-");

  private SparkCommits() {}

  /**
   * Returns the files that a streaming query's log lacks, or none if there is no such log.
   *
   * @param listing receives the {@link LogFiles#key keys} of the log's current files
   */
  static List<Path> unlistedByStream(Path folder, List<Path> files, Consumer<Set<String>> listing)
      throws IOException {
    Path log = folder.resolve("_spark_metadata");
    if (!Files.isDirectory(log)) {
      return List.of();
    }
    List<Path> batches = new ArrayList<>(LogFiles.named(log, "\\d{1,18}(\\.compact)?"));
    batches.sort(
        Comparator.comparingLong(
            file -> Long.parseLong(LogFiles.name(file).replace(".compact", ""))));
    Set<String> listed = new HashSet<>();
    for (Path batch : batches) {
      if (LogFiles.name(batch).endsWith(".compact")) {
        listed.clear();
      }
      LogFiles.read(
          batch,
          entry -> {
            if (entry.get("action").getAsString().equals("add")) {
              listed.add(LogFiles.key(entry.get("path").getAsString()));
            } else {
              listed.remove(LogFiles.key(entry.get("path").getAsString()));
            }
          });
    }
    listing.accept(listed);
    Set<String> names = listed.stream().map(LogFiles::name).collect(Collectors.toSet());
    return files.stream()
        .filter(file -> !names.contains(LogFiles.key(LogFiles.name(file))))
        .toList();
  }

  /**
   * Returns the files in this very folder that Databricks' markers do not commit, or remove again.
   *
   * @param listing receives the names of the committed files
   */
  static List<Path> uncommitted(Path folder, List<Path> files, Consumer<Set<String>> listing)
      throws IOException {
    Set<String> transactions = new HashSet<>();
    Set<String> added = new HashSet<>();
    Set<String> removed = new HashSet<>();
    for (Path marker : LogFiles.named(folder, "_(started|committed)_\\w+")) {
      String name = LogFiles.name(marker);
      transactions.add(name.substring(name.lastIndexOf('_') + 1));
      if (name.startsWith("_committed")) {
        LogFiles.read(
            marker,
            commit -> {
              commit.getAsJsonArray("added").forEach(file -> added.add(file.getAsString()));
              commit.getAsJsonArray("removed").forEach(file -> removed.add(file.getAsString()));
            });
      }
    }
    if (!added.isEmpty()) {
      listing.accept(Sets.difference(added, removed));
    }
    return files.stream()
        .filter(file -> file.equals(folder.resolve(file.getFileName())))
        .filter(file -> {
          String name = LogFiles.name(file);
          Matcher id = TRANSACTION.matcher(name);
          return removed.contains(name)
              || (id.find() && transactions.contains(id.group(1)) && !added.contains(name));
        })
        .toList();
  }
}
