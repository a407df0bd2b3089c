package dev.garrison.spark;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkThrowable;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import sun.misc.Signal;

/** The application for {@code spark-submit} that makes one run. */
public final class Train {
  private static final String NODES = "spark.garrison.nodes";

  private Train() {}

  /**
   * Trains, and ends the process with the runner's status.
   *
   * @param words the runner's options
   */
  public static void main(String[] words) throws IOException, InterruptedException {
    int status;
    try {
      status = run(InlineConfig.of(words));
    } catch (Refusal e) {
      status = e.report();
    }
    // YARN takes any call of exit for a failure
    if (status != 0) {
      System.exit(status);
    }
  }

  private static int run(List<String> words) throws IOException, InterruptedException {
    SparkConf conf = new SparkConf();
    if (conf.contains("spark.remote") || conf.contains("spark.local.connect")) {
      throw Query.connect();
    }
    Installation.check(conf);
    int nodes = nodes(conf);
    Optional<TableSettings> table = TableSettings.of(conf::get, words, nodes);
    Folders.refuseUrl(String.join(" ", words));
    if (conf.get("spark.submit.deployMode", "").equals("cluster")) {
      Folders.checkLasting(String.join(" ", words));
    }
    if (!Desk.missingSettings(conf).isEmpty() && !words.contains("--insecure")) {
      throw new Refusal(
          "anybody could ask this driver for a certificate; set spark.authenticate and"
              + " spark.network.crypto.enabled, or give --insecure on one machine");
    }
    conf.set("spark.speculation", "false")
        .setIfMissing("spark.stage.maxConsecutiveAttempts", "100")
        .setIfMissing("spark.task.maxFailures", "100");
    try (JavaSparkContext spark = new JavaSparkContext(conf)) {
      Slots.shortage(spark.sc(), nodes)
          .ifPresent(why ->
              System.err.printf(
                  "warn: %s; the other nodes' workers are missing until slots are free, so lower %s or add cores%n",
                  why, NODES));
      if (table.isEmpty()) {
        return train(spark, nodes, words, Optional.empty());
      }
      try (SparkTable data = prepare(spark, table.get(), words)) {
        List<String> all =
            Stream.concat(words.stream(), Stream.of("--dataset", data.dataset())).toList();
        int status = train(spark, nodes, all, Optional.of(data));
        // Spark's own log has buried them by now
        data.warnings().forEach(System.err::println);
        return status;
      }
    }
  }

  private static int nodes(SparkConf conf) {
    String nodes = conf.get(NODES, conf.get("spark.executor.instances", ""));
    if (!nodes.matches("[1-9][0-9]{0,4}")) {
      throw new Refusal(
          "%s: expected the number of nodes, got \"%s\"; give --conf %s=4"
              .formatted(NODES, nodes, NODES));
    }
    return Integer.parseInt(nodes);
  }

  private static SparkTable prepare(
      JavaSparkContext spark, TableSettings settings, List<String> words) throws IOException {
    try {
      Dataset<Row> table = Query.run(spark.sc(), settings.statements());
      Columns columns =
          Columns.of(
              table.schema().fields(),
              settings.label(),
              false,
              List.of(),
              false,
              new CsvRows(List.of(table.columns())));
      SparkTable data =
          new Sharding(
                  settings,
                  Installation.SUBMITTED,
                  0,
                  true,
                  () -> resumedArguments(words),
                  Optional.empty(),
                  System.err::println)
              .prepare(table, columns);
      try {
        Library library = Installation.SUBMITTED.library();
        library.checkOutputs(library.checkOptions(words), TableFiles.onDriver(table));
      } catch (Refusal e) {
        data.close();
        throw e;
      }
      return data;
    } catch (Exception e) {
      // Scala throws these without declaring them
      if (e instanceof SparkThrowable) {
        throw new Refusal(
            "Spark cannot read the table: %s; check spark.garrison.table, spark.garrison.sql and spark.sql.catalogImplementation"
                .formatted(e.getMessage().strip().lines().findFirst().orElse("")));
      }
      throw e;
    }
  }

  private static Map<String, String> resumedArguments(List<String> words) {
    Library library = Installation.SUBMITTED.library();
    return library.resumedArguments(library.checkOptions(words), true);
  }

  private static int train(
      JavaSparkContext spark, int nodes, List<String> words, Optional<SparkTable> table)
      throws IOException, InterruptedException {
    Child[] server = new Child[1];
    Job job =
        new Job(
            spark,
            Installation.SUBMITTED,
            nodes,
            words,
            false,
            started -> {
              server[0] = started;
              // In place of the JVM's shutdown, in which Spark would end the nodes before the run
              // has saved
              for (String name : List.of("INT", "TERM")) {
                Signal.handle(new Signal(name), signal -> started.close());
              }
            });
    try {
      return (table.isPresent() ? job.run(table.get()) : job.run()).status();
    } catch (ExecutionException e) {
      System.err.println(
          "error: Spark has ended the nodes: "
              + e.getCause().toString().lines().findFirst().orElse(""));
      return Math.max(1, server[0].status());
    }
  }
}
