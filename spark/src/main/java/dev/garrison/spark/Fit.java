package dev.garrison.spark;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;

/** One call of an estimator's {@code fit}: a {@link Job} in the user's application. One thread. */
final class Fit {
  private static final int FEWEST_STEPS = 1000;
  private static final int MOST_STEPS = 3000;
  private static final int ROWS_PER_STEP = 50;
  private static final int BATCH_SIZE = 128;
  private static final double VALIDATION_SHARE = 0.1;
  private static final String WARNING = "warn: ";
  private static final Pattern OWN_FILE = Pattern.compile("(sample|worker-\\d+)\\.csv: (.*)");
  private static final String FOLDER = "checkpoint-dir";
  private static final String SPECULATION = "spark.speculation.task.duration.threshold";

  /** Two runs that each got some of their nodes' slots would wait for each other. */
  private static final Semaphore TRAINING = new Semaphore(1, true);

  private final GarrisonEstimator<?> estimator;
  private final Dataset<?> table;
  private final SparkContext spark;
  private final List<String> warnings = new ArrayList<>();
  private final Set<String> saidOfShards = new HashSet<>();

  Fit(GarrisonEstimator<?> estimator, Dataset<?> table) {
    this.estimator = estimator;
    this.table = table;
    spark = table.sparkSession().sparkContext();
  }

  FittedRun run() throws IOException, InterruptedException, ExecutionException {
    checkSettings();
    Folders.refuseUrl(String.join(" ", estimator.getOptions()));
    estimator.transformSchema(table.schema());
    StructField label = estimator.labelIn(table.schema());
    Installation programs = Installation.of(spark);
    try (ShardFolder scratch = ShardFolder.create(programs)) {
      ObjectNode options = options(scratch);
      double validation = takeValidationShare(options);
      boolean resumable = options.has(FOLDER);
      if (!resumable) {
        options.put(FOLDER, scratch.path().resolve("run").toString());
      }
      checkWorkers(options);
      checkNodes();
      List<Feature> features = Feature.of(table, inputs(label, programs), label.name());
      Sharding sharding =
          new Sharding(
              settings(label), programs, validation, resumable, line -> say(programs, line));
      try (SparkTable data = sharding.prepare(select(features, label), columns(features, label))) {
        boolean numeric = label.dataType() instanceof NumericType;
        JsonNode schema = Json.parse(data.schema());
        // Refuses labels that are no classes before the run, rather than after it
        Classes.of(schema, numeric);
        options.put("experiment", data.dataset());
        if (Stream.of("max-step", "max-epoch", "until-step").noneMatch(options::has)) {
          options.put("until-step", steps(options, data.rows()));
        }
        if (!options.has("batch-size") && !hasArgument(options, "batch-size")) {
          // Half a shard at most, since some rows are held out and shards differ in size
          options.put(
              "batch-size", Math.min(BATCH_SIZE, data.rows() / estimator.getNumWorkers() / 2));
        }
        train(programs, data, options);
        List<String> unused = Json.strings(schema.path("ignored"));
        return FittedRun.of(
            folder(options),
            features.stream().filter(one -> !unused.contains(one.column())).toList(),
            numeric,
            warnings);
      }
    }
  }

  private List<StructField> inputs(StructField label, Installation programs) {
    List<StructField> fields = new ArrayList<>(estimator.featuresIn(table.schema()));
    if (estimator.getFeaturesCols().length == 0 && !estimator.isSet(estimator.featuresCol())) {
      for (StructField source : LabelSources.among(fields, label, table)) {
        fields.remove(source);
        say(
            programs,
            WARNING
                + "column %s spells the label's classes, so it is no input"
                    .formatted(source.name()));
      }
    }
    if (fields.isEmpty()) {
      throw new Refusal("the table has only the label and its source; add a column of inputs");
    }
    return fields;
  }

  /** A net can stay on a plateau for long, and only a large table lets it learn more after that. */
  private long steps(ObjectNode options, long rows) {
    boolean linear =
        estimator.isClassifier() && !options.has("model") && !hasArgument(options, "model");
    return linear
        ? FEWEST_STEPS
        : Math.max(FEWEST_STEPS, Math.min(MOST_STEPS, rows / ROWS_PER_STEP));
  }

  private static Path folder(ObjectNode options) {
    return Path.of(
        options
            .get(FOLDER)
            .asText()
            .replaceFirst("^~(?=/|$)", System.getenv().getOrDefault("HOME", "~")));
  }

  private void checkSettings() {
    SparkConf conf = spark.getConf();
    List<String> needed = new ArrayList<>();
    boolean open = !spark.isLocal() && !List.of(estimator.getOptions()).contains("--insecure");
    if (open) {
      needed.addAll(Desk.missingSettings(conf));
    }
    String why = needed.isEmpty() ? "" : ", or anybody could ask this driver for a certificate";
    // Only with this threshold does Spark copy the single task of a stage
    if (conf.getBoolean("spark.speculation", false) && conf.contains(SPECULATION)) {
      needed.add("spark.speculation=false");
    }
    if (!needed.isEmpty()) {
      throw new Refusal(
          "Spark lacks settings that Garrison needs; start the application with %s%s"
              .formatted(String.join(" and ", needed), why));
    }
  }

  /** The user's options under their full names, and the defaults. */
  private ObjectNode options(ShardFolder scratch) throws IOException {
    List<String> words = List.of(estimator.getOptions());
    String given =
        words.isEmpty()
            ? "{}"
            : scratch.options(words).orRefuse(line -> say(scratch.programs(), line));
    ObjectNode options = (ObjectNode) Json.parse(given);
    refuse(options, "experiment", "the table is the data; leave the option out");
    refuse(options, "nb-workers", "set numWorkers instead");
    refuse(options, "nb-decl-byz-workers", "set f instead");
    refuse(options, "seed", "set the estimator's seed instead");
    if (options.path(FOLDER).asText().equals("-")) {
      throw new Refusal(
          "--checkpoint-dir: the model is the run's folder; name one, or leave it out");
    }
    options.put("nb-workers", estimator.getNumWorkers());
    options.put("nb-decl-byz-workers", estimator.getF());
    options.put("seed", estimator.getSeed());

    return options;
  }

  private static boolean hasArgument(ObjectNode options, String name) {
    return options.path("experiment-args").toString().matches(".*[\",]" + name + ":.*");
  }

  private static void refuse(ObjectNode options, String name, String remedy) {
    if (options.has(name)) {
      throw new Refusal("--" + name + ": " + remedy);
    }
  }

  /** Workers that stream their rows cannot hold any out, so that is done beforehand. */
  private static double takeValidationShare(ObjectNode options) {
    boolean needed =
        (options.has("keep-best") || options.has("early-stopping"))
            && !hasArgument(options, "validation-file");
    JsonNode given = options.remove("validation-share");
    return given != null ? given.asDouble() : needed ? VALIDATION_SHARE : 0;
  }

  /** The run would say so only after the table has been read, and in the command line's terms. */
  private void checkWorkers(ObjectNode options) {
    long needed = 2L * estimator.getF() + 1;
    if (!options.has("aggregator") && estimator.getNumWorkers() < needed) {
      throw new Refusal(
          "f=%d needs numWorkers of at least %d, got %d; lower f, or raise numWorkers"
              .formatted(estimator.getF(), needed, estimator.getNumWorkers()));
    }
  }

  private void checkNodes() throws InterruptedException {
    int nodes = estimator.getNumNodes();
    if (nodes > estimator.getNumWorkers()) {
      throw new Refusal(
          "numNodes: expected at most numWorkers, %d, got %d"
              .formatted(estimator.getNumWorkers(), nodes));
    }
    Optional<String> shortage = Slots.shortage(spark, nodes);
    if (shortage.isPresent()) {
      throw new Refusal("numNodes: " + shortage.get() + "; lower it, or add cores");
    }
  }

  private TableSettings settings(StructField label) {
    return new TableSettings(
        List.of(),
        label.name(),
        estimator.isClassifier() ? "classification" : "regression",
        Optional.of(estimator.getTestFile()).filter(file -> !file.isEmpty()),
        estimator.getNumWorkers(),
        estimator.getBadFiles());
  }

  private Dataset<Row> select(List<Feature> features, StructField label) {
    return table.select(
        Stream.concat(
                features.stream().map(one -> Feature.quoted(one.column())),
                Stream.of(Feature.quoted(label.name())))
            .toArray(Column[]::new));
  }

  private Columns columns(List<Feature> features, StructField label) {
    return Columns.of(
        Stream.concat(
                features.stream().flatMap(one -> one.cells(table.schema().apply(one.column()))),
                Stream.of(label))
            .toArray(StructField[]::new),
        label.name(),
        features);
  }

  private void train(Installation programs, SparkTable data, ObjectNode options)
      throws IOException, InterruptedException, ExecutionException {
    TRAINING.acquire();
    Child server;
    try {
      int nodes =
          estimator.getNumNodes() > 0
              ? estimator.getNumNodes()
              : Math.min(estimator.getNumWorkers(), Slots.executors(spark));
      server =
          new Job(
                  JavaSparkContext.fromSparkContext(spark),
                  programs,
                  nodes,
                  List.of("--config", options.toString()),
                  started -> {})
              .run(data);
    } finally {
      TRAINING.release();
    }
    if (server.status() == 2) {
      throw new Refusal(server.outcome().replaceFirst("^error: ", ""));
    } else if (server.status() != 0) {
      throw new Refusal(
          "the run ended with status %d (%s); see the driver's log, and give --checkpoint-dir to keep the run's report"
              .formatted(server.status(), server.outcome()));
    }
  }

  /** The shards are alike, so what holds for each of them is said once. */
  private void say(Installation programs, String line) {
    if (!line.startsWith(WARNING)) {
      programs.forward(line);
      return;
    }
    String text =
        line.substring(WARNING.length()).replaceFirst("out with '?drop:.*$", "out of the inputs");
    Matcher file = OWN_FILE.matcher(text);
    if (file.matches()) {
      if (!saidOfShards.add(file.group(2).replaceAll("\\b\\d+\\b", ""))) {
        return;
      }
      text = "in a part of the table, " + file.group(2);
    }
    warnings.add(text);
    programs.forward(WARNING + text);
  }
}
