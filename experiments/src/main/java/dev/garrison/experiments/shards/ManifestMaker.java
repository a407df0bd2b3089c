package dev.garrison.experiments.shards;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.data.drift.InputDrift;
import dev.garrison.data.folders.PartFiles;
import dev.garrison.data.notes.NoteGroup;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.tables.SampledSchema;
import dev.garrison.data.tables.inference.ShardOrigin;
import dev.garrison.data.tables.inference.TableSummary;
import dev.garrison.data.tables.inference.VectorFit;
import dev.garrison.data.tables.reading.ShardNotes;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.data.votes.Vote;
import dev.garrison.experiments.datasets.CsvChoices;
import dev.garrison.experiments.datasets.CsvOptions;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.datasets.StreamedRecords;
import dev.garrison.experiments.images.ImageArguments;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;

/** Makes the manifest of a folder by streaming through its files. */
public final class ManifestMaker {

  private static final int USUAL_SIDE = 224;
  private static final ImmutableList<String> NOTATION =
      ImmutableList.of("separator", "header", "decimal", "date-order", "encoding", "skip-lines");

  private static final String ADVICE =
      "correct or remove such files, since each can spoil a worker; garrison data --f N outvotes up to N, so give it --f 0 only if all are right";

  private ManifestMaker() {}

  /** Those of the experiment csv that concern data. */
  public record TableArguments(
      @ArgGroup CsvChoices choices, @ArgGroup CsvOptions reading, @ArgGroup TableOptions further) {
    TableRequest request() {
      return CsvTable.request(choices, reading, further);
    }

    SampledSchema sampled(List<Path> files) {
      return new SampledSchema(request(), further, folder(), files);
    }

    Path folder() {
      Path path = choices.file().toAbsolutePath();
      return Files.isDirectory(path) ? path : path.getParent();
    }

    List<Path> files() {
      return tableFiles(choices.file().toAbsolutePath());
    }
  }

  /** Those of the experiment imagenet that concern TFRecord files, and a schema. */
  public record RecordArguments(
      @Arg(name = "data-dir", help = "folder of the TFRecord files") Path folder,
      @Arg(name = "image-size", min = 8, help = "height and width; unset: the schema's, or 224")
          OptionalInt side,
      @Arg(name = "augment", value = "none", help = "standard or none") String augment,
      @Arg(name = "resize", help = "center-crop or stretch; unset: the schema's, or center-crop")
          Optional<ImageArguments.Fit> fit,
      @Arg(
              name = "first-label",
              value = "1",
              min = 0,
              max = 1,
              help = "the label of the first class in TFRecord files")
          int firstLabel,
      @Arg(name = "schema", help = "file of a schema to impose; unset: none")
          Optional<Path> schema) {}

  /** Takes {@code csv,file:FOLDER} or {@code imagenet,data-dir:FOLDER}, with further arguments. */
  public static Manifest of(PluginSpec data) {
    return of(data, OptionalInt.empty());
  }

  /** The same with the number of files that may be outvoted. It warns of those that disagree. */
  public static Manifest of(PluginSpec data, OptionalInt f) {
    return logging(data, f, vote -> of(data, vote));
  }

  /**
   * Returns the schema of a sample of a typed table, such as Spark's. The inputs that {@code
   * category} lists held strings, and only empty cells are their nulls. Sources vote on the
   * scaling. Columns of sparse vectors are listed in {@code text}.
   *
   * @param accepted the columns that the user has confirmed, in spite of a finding with two
   *     remedies
   */
  public static String schemaOfTyped(PluginSpec data, ShardOrigin origin, Set<String> accepted) {
    TableArguments given = data.bind(TableArguments.class);
    return VectorFit.applyTo(
        sampledSchema(data, given, origin, Optional.of(accepted)), given.files().get(0));
  }

  private static String sampledSchema(
      PluginSpec data, TableArguments given, ShardOrigin origin, Optional<Set<String>> accepted) {
    if (given.further().source().isPresent()) {
      // A survey would correct the sources' scaling by the file's pooled cells
      return given
          .sampled(given.files())
          .accepting(accepted)
          .of(SchemaAnnotations.NONE, new Vote(OptionalInt.empty()), origin);
    }
    return logging(data, OptionalInt.empty(), vote -> table(data, vote, origin, accepted))
        .schemaJson();
  }

  private static <T> T logging(PluginSpec data, OptionalInt f, Function<Vote, T> maker) {
    Vote vote = new Vote(f);
    try {
      return maker.apply(vote);
    } finally {
      vote.log(
          data.args().containsKey("schema")
              ? "correct or remove such files; if they are right, make the schema from the shards themselves, for a new run"
              : ADVICE);
    }
  }

  /** The same, leaving the files that disagree to the caller. */
  public static Manifest of(PluginSpec data, Vote vote) {
    checkArguments("write-manifest", data);
    return switch (data.name()) {
      case "csv" -> table(data, vote, ShardOrigin.FILES, Optional.empty());
      case "imagenet" -> records(data.bind(RecordArguments.class), vote);
      default ->
          throw UserException.option(
              "write-manifest",
              "takes csv,file:FOLDER for Parquet and CSV files, or imagenet,data-dir:FOLDER for TFRecord files");
    };
  }

  /** Summarizes one host's table, for a merge into all hosts' schema. */
  public static TableSummary summary(PluginSpec data, OptionalInt f) {
    String option = "write-summary";
    if (!data.name().equals("csv")) {
      throw UserException.option(option, "takes csv,file:FOLDER for Parquet and CSV files");
    }
    checkArguments(option, data);
    refuse(option, data, "has no part in a summary; leave it out", "schema", "scale");
    TableArguments given = data.bind(TableArguments.class);
    SampledSchema sampled = given.sampled(given.files());
    sampled.findTotals(SchemaAnnotations.NONE);
    return logging(data, f, sampled::summary);
  }

  private static void checkArguments(String option, PluginSpec data) {
    refuse(
        option,
        data,
        "every row of a shard is for training; leave it out, and give test-file to the experiment shards",
        "test-file",
        "test-share",
        "split",
        "split-by",
        "data-seed");
    refuse(
        option,
        data,
        "does not go with shards; leave it out",
        "mapping",
        "reading",
        "sheet",
        "source",
        "exclude-sources");
  }

  private static void refuse(String option, PluginSpec data, String why, String... arguments) {
    for (String argument : arguments) {
      if (data.args().containsKey(argument)) {
        throw UserException.option(option, argument + ": " + why);
      }
    }
  }

  private static Manifest table(
      PluginSpec data, Vote vote, ShardOrigin origin, Optional<Set<String>> accepted) {
    TableArguments given = data.bind(TableArguments.class);
    Path folder = given.folder();
    List<Path> files = given.files();
    SchemaAnnotations annotations =
        given.reading().schema().map(SchemaAnnotations::read).orElse(SchemaAnnotations.NONE);
    SampledSchema sampled = given.sampled(files).accepting(accepted);
    Map<Path, Set<Long>> totals =
        origin == ShardOrigin.FILES ? sampled.findTotals(annotations) : Map.of();
    String schema = sampled.of(annotations, vote, origin);
    return survey(
        schema,
        NOTATION.stream()
            .filter(data.args()::containsKey)
            .map(key -> key + ":" + data.args().get(key))
            .collect(Collectors.joining(",")),
        folder,
        files,
        totals,
        vote,
        given.reading().schema().isPresent());
  }

  /** Without manifests and schemas, which may lie beside the shards. */
  private static List<Path> tableFiles(Path path) {
    List<Path> files = new ArrayList<>();
    try {
      for (Path file :
          PartFiles.of(path, warning -> LogManager.getLogger().warn("{}: {}", path, warning))) {
        if (Files.size(file) == 0) {
          LogManager.getLogger().warn("{} is empty, and is left out", file);
        } else if (!file.toString().endsWith(".json")) {
          files.add(file);
        }
      }
    } catch (IOException e) {
      throw new UserException(Reason.withFile(e) + "; name the folder of the shards", e);
    } catch (UncheckedIOException | UserException e) {
      throw new UserException(path + ": " + Reason.of(e), e);
    }
    if (files.isEmpty()) {
      throw new UserException(path + ": has no Parquet or CSV file; name the folder of the shards");
    }
    return files;
  }

  private static Manifest records(RecordArguments given, Vote vote) {
    Path folder = given.folder().toAbsolutePath();
    List<Path> files = StreamedRecords.trainingFiles(folder);
    if (files.isEmpty()) {
      throw new UserException(
          folder
              + ": has no TFRecord files like train-00000-of-01024 or train*.tfrecord; name their folder");
    } else if (!given.augment().matches("standard|none")) {
      throw new UserException(
          "imagenet: augment: expected standard or none, got " + given.augment());
    }
    Schema schema =
        given
            .schema()
            .map(Schema::read)
            .orElseGet(() ->
                StreamedRecords.schema(
                    given.side().orElse(USUAL_SIDE),
                    ClassVote.classes(files, given.firstLabel(), vote),
                    given.fit().orElse(ImageArguments.Fit.CENTER_CROP)));
    if (!(schema.inputs() instanceof ImageInputs images
        && given.side().orElse(images.height()) == images.height())) {
      throw new UserException(
          "imagenet: the schema is not one of images of this size; leave image-size out, or give another schema");
    }
    if (given.fit().filter(fit -> fit.resize() != images.resize()).isPresent()) {
      throw new UserException("imagenet: resize contradicts the schema; leave it out");
    }
    return survey(
        schema.toJson(),
        RecordShards.reading(!given.augment().equals("none"), given.firstLabel()),
        folder,
        files,
        Map.of(),
        vote,
        given.schema().isPresent());
  }

  private static Manifest survey(
      String json,
      String reading,
      Path folder,
      List<Path> files,
      Map<Path, Set<Long>> totals,
      Vote vote,
      boolean imposed) {
    String source = folder.toString();
    Schema schema = Schema.parse(json, source);
    SchemaAnnotations annotations = SchemaAnnotations.parse(json, source);

    ScalingVote scalings = new ScalingVote(vote, vote.f(files.size()), imposed);
    Set<Path> leftOut = vote.leftOut();
    // Only all shards together can be compared, since they may be sorted by any column
    Optional<InputDrift> drift =
        imposed && ShardFormat.of(schema, annotations, reading) instanceof TableShards rows
            ? Optional.of(rows.table().drift())
            : Optional.empty();
    BiFunction<Schema, Executor, List<Shard>> read =
        (under, logged) -> {
          ShardFormat format = ShardFormat.of(under, annotations, reading);
          return files.stream()
              .filter(file -> !leftOut.contains(file))
              .flatMap(file ->
                  ShardSurvey.of(
                      format,
                      under.shape(),
                      folder,
                      file,
                      totals.getOrDefault(file, Set.of()),
                      logged,
                      scalings,
                      row -> drift.ifPresent(all -> all.add(row)))
                      .stream())
              .toList();
        };
    ShardNotes notes = new ShardNotes();
    List<Shard> shards;
    try {
      shards = read.apply(schema, notes);
    } finally {
      notes.log();
    }
    Schema voted = scalings.decide(schema);
    if (!voted.equals(schema)) {
      // The means change, and a cell may now be too large for a float
      shards = read.apply(voted, alreadyLogged -> {});
    }
    List<TableNote> changed = new ArrayList<>();
    drift
        .map(InputDrift::changed)
        .orElse(Map.of())
        .forEach((column, how) -> changed.add(InputDrift.warning(column, how)));
    for (NoteGroup group : NoteGroup.byCause(changed)) {
      LogManager.getLogger().warn(Escape.oneLine(folder + ": " + group.text()));
    }
    if (shards.stream().map(Shard::contents).distinct().count() < shards.size()) {
      LogManager.getLogger()
          .warn("{}: some files have the same contents, so their rows count twice", folder);
    }
    return new Manifest(
        source,
        annotations.toJson(voted),
        reading,
        List.of(source),
        shards,
        leftOut.stream().map(file -> folder.relativize(file).toString()).toList(),
        false);
  }
}
