package dev.garrison.spark;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the user says about the table that Spark is to read.
 *
 * @param statements of which the last gives the table
 * @param task classification, regression or auto
 * @param testFile on the driver; empty to hold rows out
 * @param badFiles refuse, drop or ignore
 * @param accept the columns that are right, although they look wrong
 */
record TableSettings(
    List<String> statements,
    String label,
    String task,
    Optional<String> testFile,
    int workers,
    String badFiles,
    List<String> accept) {
  private static final String PREFIX = "spark.garrison.";
  private static final Pattern WORKERS = Pattern.compile("--nb-workers[= ](\\d{1,6})\\b");
  private static final Pattern CONFIGURED =
      Pattern.compile("nb-workers[\"']?\\s*:\\s*[\"']?(\\d{1,6})\\b");

  /**
   * Empty if Spark only lends its machines.
   *
   * @param conf gives a setting, or else its second argument
   */
  static Optional<TableSettings> of(BinaryOperator<String> conf, List<String> words, int nodes) {
    UnaryOperator<String> get = key -> conf.apply(PREFIX + key, "");
    if (Stream.of("table", "sql", "label", "task", "testFile", "badFiles", "accept")
        .map(get)
        .allMatch(String::isEmpty)) {
      return Optional.empty();
    }
    List<String> statements = new ArrayList<>(Statements.of(get.apply("sql")));
    String table = get.apply("table");
    if (!table.isEmpty()) {
      statements.add(
          "SELECT * FROM "
              + (table.contains("/") && !table.contains("`") ? "parquet.`" + table + "`" : table));
    }
    String task = conf.apply(PREFIX + "task", "auto");
    String badFiles = conf.apply(PREFIX + "badFiles", "refuse");
    if (statements.isEmpty()) {
      throw new Refusal(
          PREFIX
              + "table: missing; name a table, a view or a Parquet folder, or give "
              + PREFIX
              + "sql");
    } else if (get.apply("label").isEmpty()) {
      throw new Refusal(PREFIX + "label: missing; name the column to predict");
    } else if (!task.matches("auto|classification|regression")) {
      throw new Refusal(
          PREFIX + "task: expected classification or regression, got \"" + task + "\"");
    } else if (!badFiles.matches("refuse|drop|ignore")) {
      throw new Refusal(
          PREFIX + "badFiles: expected refuse, drop or ignore, got \"" + badFiles + "\"");
    } else if (words.stream().anyMatch(word -> word.matches("(?s)--(dataset|experiment)(=.*)?"))) {
      throw new Refusal("--dataset: Spark's table is the data; leave one of the two out");
    }
    return Optional.of(
        new TableSettings(
            statements,
            get.apply("label"),
            task,
            Optional.of(get.apply("testFile")).filter(file -> !file.isEmpty()),
            workers(words, nodes),
            badFiles,
            List.of(get.apply("accept").split(" *, *"))));
  }

  TableSettings {
    if (testFile.filter(Folders::isUrl).isPresent()) {
      throw new Refusal("testFile: is a URL; copy the file to the driver, and name its path");
    }
  }

  private static int workers(List<String> words, int nodes) {
    String line = String.join(" ", words);
    return Stream.of(WORKERS, CONFIGURED)
        .flatMap(pattern -> pattern.matcher(line).results())
        .map(found -> Integer.valueOf(found.group(1)))
        .findFirst()
        .filter(workers -> workers >= nodes)
        .orElseThrow(() ->
            new Refusal(
                "--nb-workers: decides the number of shards; write it out, with at least the number of nodes, "
                    + nodes));
  }
}
