package dev.garrison.experiments.internal.sites;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.datasets.ImagenetFiles;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.internal.TestShare;
import dev.garrison.experiments.internal.images.FolderOptions;
import dev.garrison.experiments.internal.npz.NpzData;
import dev.garrison.experiments.internal.tables.SiteTable;
import dev.garrison.experiments.internal.tables.Table;
import dev.garrison.experiments.internal.tables.TableSummary;
import dev.garrison.experiments.schema.ArrayInputs;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads one party's examples by a federation's schema. Its errors may quote them. */
public final class SiteData {
  /** The name of a mapping's copy in an export, where predictions from tables find it. */
  public static final String MAPPING = "site-mapping.json";

  private static final ImmutableSet<String> OF_THE_RUN =
      ImmutableSet.of("model", "objective", "batch-size", "eval-batch-size", "partition");
  private static final ImmutableMap<String, String> PLACES =
      ImmutableMap.of("csv", "file", "npz", "file", "imagenet", "data-dir");

  private final PluginRegistry registry;
  private final PluginSpec spec;
  private final String kind;

  /**
   * Finds the mistakes that show without the schema.
   *
   * @param given an experiment, of which only the examples are used
   */
  public SiteData(PluginRegistry registry, PluginSpec given) {
    this.registry = registry;
    kind = registry.describe(Experiment.KIND, given.name()).name();
    spec = registry.spelled(Experiment.KIND, given);
    for (String key : spec.args().keySet()) {
      if (OF_THE_RUN.contains(key)) {
        throw new UserException("%s: the run decides %s; leave it out".formatted(kind, key));
      } else if (kind.matches("npz|imagenet")
          && !key.equals(PLACES.get(kind))
          && !(kind.equals("imagenet") && key.matches("augment|revision"))) {
        throw new UserException(
            "%s: takes only %s here, and the rest from the schema; leave %s out"
                .formatted(kind, PLACES.get(kind), key));
      }
    }
    if (PLACES.containsKey(kind) && !Files.isReadable(place())) {
      throw new UserException(place() + ": does not exist, or cannot be read; correct the path");
    }
  }

  Path place() {
    String path = spec.args().get(PLACES.get(kind));
    if (path == null) {
      throw new UserException(
          "%s: the place of the examples is missing; add %s:PATH"
              .formatted(kind, PLACES.get(kind)));
    }
    return UserPath.parse(path);
  }

  /** The experiment's registered name, such as {@code csv}. */
  public String kind() {
    return kind;
  }

  /** The experiment with its arguments. */
  public PluginSpec spec() {
    return spec;
  }

  /** The same with one argument set. */
  public SiteData with(String key, String value) {
    return new SiteData(registry, spec.set(key, value));
  }

  /** The file of a table's mapping, if it has one. */
  public Optional<Path> mapping() {
    return Optional.ofNullable(spec.args().get("mapping"))
        .filter(file -> kind.equals("csv"))
        .map(UserPath::parse);
  }

  /** Summarizes a table, leaving out what fewer than {@code minCount} rows have. */
  public TableSummary summary(int minCount) {
    if (!kind.equals("csv")) {
      throw new UserException(
          kind
              + ": only tables have summaries; garrison data --write-schema writes the schema of other data");
    }
    SiteTableArguments table =
        (spec.args().containsKey("missing") ? spec : spec.set("missing", "mean"))
            .bind(SiteTableArguments.class);
    if (table.reading().schema().isPresent() || !table.reading().scale()) {
      throw new UserException(
          "csv: a summary serves to make a schema with a scaling; leave schema and scale out");
    }
    return SiteTable.summarize(table.request(), table.further(), minCount);
  }

  /** The same, but all rows of a table are test rows too, unless its arguments say which are. */
  public SiteData forTests() {
    boolean divided =
        Stream.of("test-file", "test-share", "split", "split-by")
            .anyMatch(spec.args()::containsKey);
    return kind.equals("csv") && !divided
        ? new SiteData(registry, spec.set("test-file", spec.args().get("file")))
        : this;
  }

  /**
   * Reads the examples. They may lack classes and categories.
   *
   * @throws UserException if they do not fit the schema
   */
  public Split read(Path schemaFile) {
    return load(schemaFile, Optional.empty(), Optional.empty());
  }

  /**
   * Like {@link #read}, at a real site: a table's column that is far off the schema is refused
   * unless it is accepted, and the home remembers each row's side of the test split.
   */
  public Split readAtSite(Path schemaFile, Path home) {
    return load(schemaFile, Optional.of(home), Optional.empty());
  }

  /** The same, but such a column only gives a warning, and {@code farOff} gets its name. */
  @Internal
  public Split readAtSite(Path schemaFile, Path home, Consumer<String> farOff) {
    return load(schemaFile, Optional.of(home), Optional.of(farOff));
  }

  private Split load(Path schemaFile, Optional<Path> home, Optional<Consumer<String>> farOff) {
    Schema schema = Schema.read(schemaFile);
    return switch (kind) {
      case "csv" ->
          table(
              spec.args().containsKey("schema") ? spec : spec.set("schema", schemaFile.toString()),
              schema,
              home,
              farOff);
      case "npz" -> {
        Split data = NpzData.load(place(), schema.label()).split();
        yield checked(
            data,
            new Schema(new ArrayInputs(data.train().shape().input()), schema.label()),
            schema);
      }
      case "imagenet" -> images(schema, SchemaAnnotations.read(schemaFile).displayedImages());
      default -> experiment(spec, schema);
    };
  }

  private Split table(
      PluginSpec source, Schema schema, Optional<Path> home, Optional<Consumer<String>> farOff) {
    SiteTableArguments given = source.bind(SiteTableArguments.class);
    Table table =
        SiteTable.load(
            given.request(),
            given.further(),
            SchemaAnnotations.read(given.reading().schema().orElseThrow()),
            given.accept(),
            home,
            farOff);
    return checked(
        new Split(table.train(), table.test(), Optional.of(place())), table.schema(), schema);
  }

  private Split experiment(PluginSpec source, Schema schema) {
    Experiment read = Experiment.create(registry, source, new Seed(0));
    return checked(new Split(read.train(), read.test(), read.place()), read.schema(), schema);
  }

  private Split images(Schema schema, boolean displayed) {
    // Stored runs have revision:1 added, and a schema that agrees with it
    if (spec.args().containsKey("revision")
        && !spec.args().get("revision").equals(displayed ? "2" : "1")) {
      throw new UserException("imagenet: revision contradicts the schema; leave it out");
    }
    String augment = spec.args().getOrDefault("augment", "standard");
    if (!augment.matches("standard|none")) {
      throw new UserException("imagenet: augment: expected standard or none, got " + augment);
    }
    if (!(schema.inputs() instanceof ImageInputs images
        && schema.label() instanceof Label.Classes classes)) {
      throw misfit("it describes no classes of images");
    }
    Split data =
        ImagenetFiles.ofClasses(
            place(),
            classes.names(),
            images.height(),
            new FolderOptions(TestShare.DEFAULTS, augment.equals("standard"), displayed));
    return checked(data, new Schema(data.test().schema().inputs(), classes), schema);
  }

  Split checked(Split data, Schema found, Schema wanted) {
    DataShape shape = data.train().shape();
    if (shape.targets() > 1) {
      throw misfit("sites train on one target per example, and these have " + shape.targets());
    } else if (!shape.equals(wanted.shape())) {
      throw misfit(
          "expected inputs %s and %d classes, got %s and %d"
              .formatted(
                  wanted.shape().input(),
                  wanted.shape().classes(),
                  shape.input(),
                  shape.classes()));
    } else if (!found.digest().equals(wanted.digest())) {
      throw misfit("their kind, scaling or classes differ");
    }
    return data;
  }

  private UserException misfit(String why) {
    return new UserException(
        "%s: the examples do not fit the schema: %s; use data that it describes"
            .formatted(spec, why));
  }

  @Override
  public String toString() {
    return spec.toString();
  }
}
