package dev.garrison.runner.weights;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.files.FileDigests;
import dev.garrison.core.text.Escape;
import dev.garrison.data.tables.Rescaling;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.bundled.Csv;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.SchemaArgument;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.stored.TemporarySchema;
import dev.garrison.runner.trainers.TrainerParts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Has a run read a new table or new shards by the schema of the model that it continues. */
public final class KeptSchema {
  private static final Logger LOG = LogManager.getLogger();

  /** The run without a given schema. */
  private final RunConfig config;

  private final TrainerParts own;
  private final Function<RunConfig, TrainerParts> build;

  private KeptSchema(RunConfig config, TrainerParts own, Function<RunConfig, TrainerParts> build) {
    this.config = config;
    this.own = own;
    this.build = build;
  }

  /**
   * Builds a run's parts again, if they need the stored schema. If the data do not fit the stored
   * schema, or the user names another, they keep their own, and whoever loads the weights judges
   * the {@link SchemaChanges}.
   */
  public static TrainerParts parts(
      RunConfig config, TrainerParts own, Function<RunConfig, TrainerParts> build) {
    if (!SchemaArgument.appliesTo(config)) {
      return own;
    }
    Optional<Path> named = SchemaArgument.get(config);
    if (named.isEmpty()) {
      return new KeptSchema(config, own, build).choose(named);
    } else if (!repeatsRunThatLearnt(named.get(), config)) {
      return own;
    }
    // Learning a schema may also leave rows out, so the repetition has to learn it again
    RunConfig learning = SchemaArgument.remove(config);
    return new KeptSchema(learning, build.apply(learning), build).choose(named);
  }

  /**
   * Returns the options that give a stored run's examples again. A table is read by the run's
   * schema, unless it still gives these examples by itself, which may leave out outliers.
   */
  public static OptionValues ofStoredRun(PluginRegistry registry, OptionValues stored, Path dir) {
    FileDigests.check(dir, List.of(Schema.FILE_NAME));
    OptionValues options = SchemaArgument.ofStoredRun(stored, dir);
    PluginSpec data = RunConfig.experiment(options);
    Path file = dir.resolve(Schema.FILE_NAME);
    if (!data.isOneOf(Csv.class)
        || SchemaArgument.get(options).isPresent()
        || !Files.exists(file)) {
      return options;
    }
    try {
      if (Quietly.get(
          () -> hasSameData(file, Experiment.create(registry, data, RunConfig.seed(options))))) {
        return options;
      }
    } catch (UserException e) {
      LOG.debug("the table cannot be read without the run's schema", e);
    }
    return SchemaArgument.set(options, file);
  }

  /** Returns whether a run with the same table and initial weights learnt a file's schema. */
  private static boolean repeatsRunThatLearnt(Path file, RunConfig config) {
    Optional<Path> model = config.resuming().initFrom();
    Optional<OptionValues> stored =
        model.flatMap(dir -> SchemaArgument.runOf(file)).map(SavedRun::options);
    if (stored.isEmpty()
        || !HostFlags.INIT_FROM.get(stored.get()).equals(model)
        || SchemaArgument.get(stored.get()).isPresent()) {
      return false;
    }
    Map<String, String> then = RunConfig.experiment(stored.get()).args();
    return Stream.of("file", "label")
        .allMatch(key -> Objects.equals(then.get(key), config.experiment().args().get(key)));
  }

  /** Prefers the schema of the resumed run, then the repeated run's, then the initial weights'. */
  private TrainerParts choose(Optional<Path> repeated) {
    boolean mayResume = !config.outputs().isNew() && !config.resuming().overwrite();
    Optional<Path> resumed =
        config
            .outputs()
            .runDir()
            .filter(dir -> mayResume && Files.exists(dir.resolve("checkpoint")));
    if (resumed.isPresent()) {
      return schemaIn(resumed).or(() -> repeated).map(this::asInRun).orElse(own);
    }
    Optional<Path> model = schemaIn(config.resuming().initFrom());
    // The initial weights may have been trained again since the repeated run
    return repeated
        .filter(file -> model.isEmpty() || haveSameLayout(model.get(), file))
        .map(this::asInRun)
        .or(() -> model.map(this::forInitialWeights))
        .orElse(own);
  }

  private static Optional<Path> schemaIn(Optional<Path> dir) {
    return dir.map(folder -> folder.resolve(Schema.FILE_NAME)).filter(Files::exists);
  }

  private static boolean haveSameLayout(Path first, Path second) {
    return !new SchemaChanges(Schema.read(first), Schema.read(second))
        .reach(SchemaChanges.Harm.LAYOUT);
  }

  private TrainerParts asInRun(Path file) {
    if (hasSameData(file, own.experiment())) {
      return own;
    }
    FileDigests.check(file.resolveSibling(""), List.of(file.getFileName().toString()));
    return readBy(file, file);
  }

  private TrainerParts forInitialWeights(Path file) {
    Schema model = Schema.read(file);
    if (!(model.inputs() instanceof TableInputs) || !changesFrom(model).areHarmful()) {
      return readAsModel(file);
    }
    Rescaling rescaling;
    try {
      rescaling =
          Rescaling.of(
              model,
              annotationsOf(file),
              Quietly.get(() -> build.apply(SchemaArgument.set(config, file)).experiment().train()),
              own.experiment().schema(),
              own.experiment().annotations().units());
    } catch (UserException e) {
      return unreadable(file, e);
    }
    return rescaling.columns().isEmpty() ? readAsModel(file) : rescaled(file, rescaling);
  }

  private TrainerParts readAsModel(Path file) {
    SchemaAnnotations annotations = annotationsOf(file);
    if (annotations.treatment().equals(SchemaAnnotations.read(file).treatment())
        || config.cluster().filter(nodes -> !nodes.sendsData()).isPresent()) {
      return readBy(file, file);
    }
    return readByCopy(annotations.toJson(Schema.read(file)), file);
  }

  /**
   * A run that ignored the reader's findings has its split only in its arguments. Under another
   * split, the rows that it has learnt would be test rows.
   */
  private static SchemaAnnotations annotationsOf(Path file) {
    SchemaAnnotations stored = SchemaAnnotations.read(file);
    Optional<SavedRun> run = SchemaArgument.runOf(file).filter(SavedRun::ignoresFindings);
    if (run.isEmpty()) {
      return stored;
    }
    Map<String, String> args = RunConfig.experiment(run.get().options()).args();
    if (args.containsKey("test-file")) {
      return stored;
    }
    Optional<String> column = Optional.ofNullable(args.get("split-by"));
    String method = args.getOrDefault("split", column.isPresent() ? "hash" : "random");
    return stored.withTreatment(stored.treatment().withSplit(Optional.of(method), column));
  }

  private TrainerParts rescaled(Path file, Rescaling rescaling) {
    String columns = Escape.oneLine(String.join(", ", rescaling.columns()));
    boolean sendsNoFile = config.cluster().filter(nodes -> !nodes.sendsData()).isPresent();
    // A private model must not carry the moments of its data
    boolean isPrivate = config.isPrivate();
    if (isPrivate
        || (sendsNoFile && changesFrom(rescaling.schema()).reach(SchemaChanges.Harm.LAYOUT))) {
      LOG.warn(
          "--init-from: columns that do not fit the model's scale are not rescaled under {}: {}; correct their scaling in a copy of {}, and give it as schema:FILE",
          isPrivate ? Flags.PRIVACY : HostFlags.NO_SEND_DATA,
          columns,
          file);
      return readAsModel(file);
    }
    LOG.info("--init-from: columns that do not fit the model's scale are rescaled: {}", columns);
    if (sendsNoFile) {
      // Nodes cannot get a new schema, but they learn the table's own by themselves
      return own;
    }
    return readByCopy(rescaling.annotations().toJson(rescaling.schema()), file);
  }

  private TrainerParts readByCopy(String json, Path file) {
    TemporarySchema schema = new TemporarySchema(json);
    TrainerParts parts = own;
    try {
      parts = readBy(schema.file(), file);
      return parts;
    } finally {
      if (parts.equals(own)) {
        schema.close();
      } else {
        parts.holdUntilClosed(schema);
      }
    }
  }

  /**
   * Reads the data by a file's schema, unless their own serves as well or that fails.
   *
   * @param source the stored schema, from which the file may be derived
   */
  private TrainerParts readBy(Path file, Path source) {
    SchemaChanges changes = changesFrom(Schema.read(file));
    if (changes.lines().isEmpty()) {
      return own;
    }
    TrainerParts kept = build.apply(SchemaArgument.set(config, file));
    try {
      // Rows with gross outliers are left out, but not under a given schema.
      if (kept.experiment().train().size() > own.experiment().train().size()
          && !changes.areHarmful()) {
        return own;
      }
    } catch (UserException e) {
      return unreadable(source, e);
    }
    String keeps =
        "the model %skeeps its schema, %s"
            .formatted(file.equals(source) ? "" : "otherwise ", source);
    if (changes.reach(SchemaChanges.Harm.SLIGHT)) {
      LOG.warn("{}, and ignores how that of these data differs: {}", keeps, changes.beyondDrift());
    } else {
      LOG.info(keeps);
    }
    return kept;
  }

  private TrainerParts unreadable(Path file, UserException cause) {
    LOG.warn("the data cannot be read by {}: {}", file, cause.getMessage());
    return own;
  }

  private SchemaChanges changesFrom(Schema stored) {
    return new SchemaChanges(stored, own.experiment().schema());
  }

  private static boolean hasSameData(Path file, Experiment experiment) {
    return SchemaArgument.runOf(file)
        .filter(run -> run.identity().hasData(experiment.fingerprint()))
        .isPresent();
  }
}
