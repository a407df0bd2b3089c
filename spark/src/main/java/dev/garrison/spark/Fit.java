package dev.garrison.spark;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;
import org.apache.spark.ml.param.IntParam;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;

/** One call of an estimator's {@code fit}: a {@link Job} in the user's application. One thread. */
final class Fit {

  private static final String WARNING = "warn: ";
  private static final String FOLDER = "checkpoint-dir";
  private static final String SPECULATION = "spark.speculation.task.duration.threshold";

  private final GarrisonEstimator<?> estimator;
  private final Dataset<?> table;
  private final SparkContext spark;
  private final FitWarnings warnings = new FitWarnings();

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
      ObjectNode options = options(programs);
      programs.library().checkOutputs(options.toString(), TableFiles.onDriver(table));
      boolean resumable = options.has(FOLDER);
      if (!resumable) {
        options.put(FOLDER, scratch.path().resolve("run").toString());
      }
      Optional<StructField> source = estimator.sourceIn(table.schema());
      Optional<SourceRanking.Request> bySource =
          source.map(column ->
              new SourceRanking.Request(given(estimator.numWorkers()), given(estimator.f())));
      if (bySource.map(request -> request.workers().isPresent()).orElse(true)) {
        checkWorkers(options);
        checkNodes(estimator.getNumWorkers());
      }
      Map<String, String> resumed =
          programs.library().resumedArguments(options.toString(), estimator.isClassifier());
      // A file of the user's, and a run of 0.5.0, have a column for each element of a vector
      boolean allowSparse =
          !allowResumeFromText(programs, options, resumed)
              && estimator.getTestFile().isEmpty()
              && !options.path("experiment-args").toString().contains("validation-file:");
      double validation =
          programs.library().validationShare(options.toString(), estimator.isClassifier());
      List<String> others =
          Stream.concat(Stream.of(label), source.stream()).map(StructField::name).toList();
      List<Feature> features = Feature.of(table, inputs(label, programs), others, allowSparse);
      TableSettings settings = settings(label);
      boolean searchesSplit = Sharding.searchesSplit(settings, resumed);
      List<StructField> forSplit =
          searchesSplit
              ? SplitColumns.beside(
                  features, others, table, programs.library(), Reading.of(resumed) == Reading.LOSSY)
              : List.of();
      List<Feature> carried = new ArrayList<>(features);
      forSplit.forEach(field -> carried.add(new Feature(field.name(), List.of(), 0)));
      Sharding sharding =
          new Sharding(
              settings,
              programs,
              validation,
              resumable,
              () -> resumed,
              bySource,
              line -> say(programs, line));
      try (SparkTable data =
          sharding.prepare(
              select(carried, label, source),
              columns(programs, carried, forSplit, label, source))) {
        boolean numeric = label.dataType() instanceof NumericType;
        JsonNode schema = Json.parse(data.schema());
        // Refuses labels that are no classes before the run, rather than after it
        Thresholds.check(estimator, Classes.of(schema, numeric));
        checkNodes(data.workers().numPartitions());
        new Training(estimator, spark, programs, data).run(options);
        List<String> unused = Json.strings(schema.path("ignored"));
        FittedRun run =
            FittedRun.of(
                folder(options),
                features.stream().filter(one -> !unused.contains(one.column())).toList(),
                numeric,
                warnings.all());
        Findings.of(run).verdicts().forEach(line -> programs.forward(WARNING + line));
        return run;
      }
    }
  }

  private Optional<Integer> given(IntParam parameter) {
    return Optional.of(parameter)
        .filter(estimator::isSet)
        .map(set -> (Integer) estimator.getOrDefault(set));
  }

  /**
   * Lets a run of 0.5.0 go on, although its shards were text, and so had other hashes. Returns
   * whether the run is such a one.
   */
  private boolean allowResumeFromText(
      Installation programs, ObjectNode options, Map<String, String> stored) {
    if (stored.getOrDefault("file", "").matches(".*/shards-\\d+/manifest\\.json")
        && !stored.containsKey(Training.NOTES_FILE)) {
      options.put("resume-with-changes", true);
      say(
          programs,
          WARNING
              + "the run in this folder began under 0.5.0, and goes on with its rows dealt anew, so a changed table goes unnoticed, and held-out rows may have been trained on; for a sound score, name a new folder");
      return true;
    }
    return false;
  }

  private boolean namesInputs() {
    return estimator.getFeaturesCols().length > 0 || estimator.isSet(estimator.featuresCol());
  }

  private List<StructField> inputs(StructField label, Installation programs) {
    List<StructField> fields = new ArrayList<>(estimator.featuresIn(table.schema()));
    if (!namesInputs()) {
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
  private ObjectNode options(Installation programs) throws IOException {
    List<String> words = List.of(estimator.getOptions());
    String given = words.isEmpty() ? "{}" : programs.library().checkOptions(words);
    ObjectNode options = (ObjectNode) Json.parse(given);
    refuse(options, "experiment", "the table is the data; leave the option out");
    refuse(options, "nb-workers", "set numWorkers instead");
    refuse(options, "nb-decl-byz-workers", "set f instead");
    refuse(options, "source", "set sourceCol instead");
    refuse(options, "seed", "set the estimator's seed instead");
    if (options.path(FOLDER).asText().equals("-")) {
      throw new Refusal(
          "--checkpoint-dir: the model is the run's folder; name one, or leave it out");
    }

    options.put("seed", estimator.getSeed());

    return options;
  }

  private static void refuse(ObjectNode options, String name, String remedy) {
    if (options.has(name)) {
      throw new Refusal("--" + name + ": " + remedy);
    }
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

  private void checkNodes(int workers) throws InterruptedException {
    int nodes = estimator.getNumNodes();
    if (nodes > workers) {
      throw new Refusal(
          "numNodes: expected at most numWorkers, %d, got %d".formatted(workers, nodes));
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
        // The sources are judged in place of the files, unless the user asks for both
        estimator.getSourceCol().isEmpty() || estimator.isSet(estimator.badFiles())
            ? estimator.getBadFiles()
            : "ignore",
        List.of(estimator.getAccept()));
  }

  private Dataset<Row> select(
      List<Feature> features, StructField label, Optional<StructField> source) {
    return SplitColumns.withoutRepeats(table)
        .select(
            Stream.concat(
                    features.stream().map(Feature::column),
                    Stream.concat(Stream.of(label), source.stream()).map(StructField::name))
                .map(Feature::quoted)
                .toArray(Column[]::new));
  }

  private Columns columns(
      Installation programs,
      List<Feature> features,
      List<StructField> forSplit,
      StructField label,
      Optional<StructField> source) {
    List<StructField> fields = new ArrayList<>();
    source.ifPresent(column ->
        fields.add(DataTypes.createStructField(column.name(), DataTypes.StringType, false)));
    features.forEach(
        feature -> feature.cells(table.schema().apply(feature.column())).forEach(fields::add));
    fields.add(label);
    return Columns.of(
        fields.toArray(StructField[]::new),
        label.name(),
        source.isPresent(),
        forSplit,
        namesInputs(),
        new BinaryRows(programs, fields, features, estimator.isClassifier()));
  }

  private void say(Installation programs, String line) {
    if (line.startsWith(WARNING)) {
      warnings
          .add(line.substring(WARNING.length()))
          .ifPresent(text -> programs.forward(WARNING + text));
    } else {
      programs.forward(line);
    }
  }
}
