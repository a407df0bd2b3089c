package dev.garrison.experiments.sites;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.data.tables.SiteTable;
import dev.garrison.data.tables.inference.TableSummary;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.formats.DataFormat;
import dev.garrison.experiments.schema.Schema;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads one party's examples by a federation's schema. Its errors may quote them. */
public final class SiteData {
  /** The name of a mapping's copy in an export, where predictions from tables find it. */
  public static final String MAPPING = "site-mapping.json";

  private static final ImmutableSet<String> OF_THE_RUN =
      ImmutableSet.of("model", "objective", "batch-size", "eval-batch-size", "partition");

  private final PluginRegistry registry;
  private final PluginSpec spec;
  private final String kind;
  private final Optional<SiteFormat> format;

  /**
   * Finds the mistakes that show without the schema.
   *
   * @param given an experiment, of which only the examples are used
   */
  public SiteData(PluginRegistry registry, PluginSpec given) {
    this.registry = registry;
    kind = registry.describe(Experiment.KIND, given.name()).name();
    spec = registry.spelled(Experiment.KIND, given);
    format =
        DataFormat.named(kind).filter(SiteFormat.class::isInstance).map(SiteFormat.class::cast);
    for (String key : spec.args().keySet()) {
      if (OF_THE_RUN.contains(key)) {
        throw new UserException("%s: the run decides %s; leave it out".formatted(kind, key));
      } else if (format.isPresent() && !key.equals(placeArgument()) && !format.get().takes(key)) {
        throw new UserException(
            "%s: takes only %s here, and the rest from the schema; leave %s out"
                .formatted(kind, placeArgument(), key));
      }
    }
    if (format.isPresent() && !Files.isReadable(place())) {
      throw new UserException(place() + ": does not exist, or cannot be read; correct the path");
    }
  }

  /** Empty for an experiment that has its own data. */
  Optional<SiteFormat> format() {
    return format;
  }

  boolean hasColumns() {
    return format.filter(DataFormat::hasColumns).isPresent();
  }

  /** A pipe can be read only once. */
  boolean isRereadableTable() {
    return hasColumns() && (Files.isRegularFile(place()) || Files.isDirectory(place()));
  }

  /** Returns the table that a run's experiment reads; empty for other data. */
  public static Optional<SiteData> tableOf(PluginRegistry registry, PluginSpec experiment) {
    if (!registry.describe(Experiment.KIND, experiment.name()).name().equals("csv")) {
      return Optional.empty();
    }
    Map<String, String> reading =
        Maps.filterKeys(
            registry.spelled(Experiment.KIND, experiment).args(),
            key -> !OF_THE_RUN.contains(key) && !key.equals("source"));
    return Optional.of(
        new SiteData(registry, new PluginSpec(experiment.name(), ImmutableMap.copyOf(reading))));
  }

  /**
   * Refuses a schema that trains on free text, unless these data name each such column.
   *
   * @throws UserException with the names to give
   */
  public void requireNamedText(Schema schema) {
    if (hasColumns()) {
      SiteTable.requireNamedText(schema, Optional.ofNullable(spec.args().get("text")), place());
    }
  }

  private String placeArgument() {
    return format.orElseThrow().placeArgument();
  }

  Path place() {
    String path = spec.args().get(placeArgument());
    if (path == null) {
      throw new UserException(
          "%s: the place of the examples is missing; add %s:PATH".formatted(kind, placeArgument()));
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
        .filter(file -> hasColumns())
        .map(UserPath::parse);
  }

  /** Summarizes a table, leaving out what fewer than {@code minCount} rows have. */
  public TableSummary summary(int minCount) {
    if (!hasColumns()) {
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
    return hasColumns() && !divided
        ? new SiteData(registry, spec.set("test-file", spec.args().get("file")))
        : this;
  }

  /**
   * Reads the examples. They may lack classes and categories.
   *
   * @throws UserException if they do not fit the schema
   */
  public Split read(Path schemaFile) {
    return load(schemaFile, Optional.empty(), false);
  }

  /**
   * Like {@link #read}, but refuses a table's column that is far off the schema and not accepted.
   */
  public Split readAtSite(Path schemaFile) {
    // A stored rehearsal may have begun with such a column
    return load(schemaFile, Optional.empty(), !"ignore".equals(spec.args().get("findings")));
  }

  /** The same at a real site, whose home remembers each row's side of the test split. */
  public Split readAtSite(Path schemaFile, Path home) {
    return load(schemaFile, Optional.of(home), true);
  }

  /** Like {@link #read} with the split that a home remembers, to score a model. */
  public Split readForScores(Path schemaFile, Path home) {
    return load(schemaFile, Optional.of(home), false);
  }

  private Split load(Path schemaFile, Optional<Path> home, boolean stops) {
    return format.isPresent()
        ? format.get().read(this, schemaFile, home, stops)
        : experiment(spec, Schema.read(schemaFile));
  }

  private Split experiment(PluginSpec source, Schema schema) {
    Experiment read = Experiment.create(registry, source, new Seed(0));
    return checked(new Split(read.train(), read.test(), read.place()), read.schema(), schema);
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

  UserException misfit(String why) {
    return new UserException(
        "%s: the examples do not fit the schema: %s; use data that it describes"
            .formatted(spec, why));
  }

  @Override
  public String toString() {
    return spec.toString();
  }
}
