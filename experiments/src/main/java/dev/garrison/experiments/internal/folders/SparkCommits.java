package dev.garrison.experiments.internal.folders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the files that a failed, repeated or replaced job of Spark has left behind. */
final class SparkCommits {
  /** Databricks names a file after its transaction. */
  private static final Pattern TRANSACTION = Pattern.compile("tid-(\\d+)-");

  private SparkCommits() {}

  /** Those that a streaming query's log in this folder lacks; none if there is no such log. */
  static List<Path> unlistedByStream(Path folder, List<Path> files) throws IOException {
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
              listed.add(LogFiles.name(entry.get("path")));
            } else {
              listed.remove(LogFiles.name(entry.get("path")));
            }
          });
    }
    return files.stream().filter(file -> !listed.contains(LogFiles.name(file))).toList();
  }

  /** Those in this very folder that Databricks' markers do not commit, or remove again. */
  static List<Path> uncommitted(Path folder, List<Path> files) throws IOException {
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
    return files.stream()
        .filter(file -> file.equals(folder.resolve(file.getFileName())))
        .filter(
            file -> {
              String name = LogFiles.name(file);
              Matcher id = TRANSACTION.matcher(name);
              return removed.contains(name)
                  || (id.find() && transactions.contains(id.group(1)) && !added.contains(name));
            })
        .toList();
  }
}
