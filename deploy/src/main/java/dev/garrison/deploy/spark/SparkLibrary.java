package dev.garrison.deploy.spark;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.files.Json;
import dev.garrison.core.text.Escape;
import dev.garrison.data.cells.TimeNames;
import dev.garrison.data.leaks.Subtotals;
import dev.garrison.data.sources.PackedSources;
import dev.garrison.data.sources.SourceAudit;
import dev.garrison.data.sources.SourceFinding;
import dev.garrison.data.sources.SourcePacking;
import dev.garrison.data.tables.StreamedTable;
import dev.garrison.data.tables.TableCache;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.data.tables.TableReader;
import dev.garrison.data.tables.inference.ShardOrigin;
import dev.garrison.data.tables.reading.BinaryCells;
import dev.garrison.data.tables.reading.KeyName;
import dev.garrison.data.tables.reading.TableFormat;
import dev.garrison.data.votes.Vote;
import dev.garrison.deploy.remote.Distribution;
import dev.garrison.deploy.task.EmbeddedRank;
import dev.garrison.deploy.task.TaskMain;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.shards.Manifest;
import dev.garrison.experiments.shards.ManifestMaker;
import dev.garrison.experiments.shards.ManifestMaker.TableArguments;
import dev.garrison.runner.config.OutputChecks;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.Scope;
import dev.garrison.runner.recommendation.task.ShardedTask;
import dev.garrison.runner.training.Kinds;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/**
 * Implements {@code dev.garrison.spark.Library}, which documents the methods and finds them by
 * their signatures. These have only the JDK's types, since the two sides share no other class.
 * Thread-safe.
 */
public final class SparkLibrary {

  /** Takes the consumer of all log lines of this class loader. */
  public SparkLibrary(Consumer<String> log) {
    LogManager.setFactory(new RoutedLog(log));
  }

  public void export(Path home, List<Path> jars, Path file) throws IOException {
    try (Distribution distribution = Distribution.of(home.resolve("bin"), jars, List.of());
        OutputStream out = Files.newOutputStream(file)) {
      distribution.export(out);
    }
  }

  public String checkOptions(List<String> args) {
    return TaskMain.checkOptions(args).toJson().toString();
  }

  public void checkOutputs(String options, List<Path> table) {
    OutputChecks.check(OptionValues.parse(options), table);
  }

  public List<String> serverArguments(List<String> args, Map<String, String> variables) {
    return EmbeddedRank.runnerArguments(args, variables);
  }

  public Supplier<byte[]> admitNodes(List<String> args, Map<String, String> variables) {
    return new EmbeddedRank(args, variables);
  }

  public boolean needsNodes(String options) {
    OptionValues given = OptionValues.parse(options);
    return Stream.of(Scope.PLACEMENT, Scope.LAUNCH, Scope.DEADLINE)
        .flatMap(scope -> Flags.in(scope).stream())
        .anyMatch(given::has);
  }

  public double validationShare(String options, boolean classification) {
    return new ShardedTask(OptionValues.parse(options), classification).validationShare();
  }

  public Map<String, String> resumedArguments(String options, boolean classification) {
    return new ShardedTask(OptionValues.parse(options), classification)
        .resumedData()
        .map(spec -> Map.copyOf(spec.args()))
        .orElse(Map.of());
  }

  public String completeOptions(String options, boolean classification, String dataset) {
    OptionValues given = OptionValues.parse(options);
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, Flags.plugins(given))) {
      return new ShardedTask(given, classification)
          .complete(registry, PluginSpec.parse(dataset))
          .toJson()
          .toString();
    }
  }

  public Function<ByteBuffer, Object[]> decoder() {
    return BinaryCells::decode;
  }

  public UnaryOperator<String> normalizer() {
    return BinaryCells::normalize;
  }

  public String schema(String data, boolean named, List<String> accepted) {
    return ManifestMaker.schemaOfTyped(
        PluginSpec.parse(data),
        named ? ShardOrigin.NAMED_COLUMNS : ShardOrigin.TYPED_TABLE,
        Set.copyOf(accepted));
  }

  public boolean namesPersons(String column) {
    return KeyName.of(column) == KeyName.CERTAIN || KeyName.of(column) == KeyName.OWNER;
  }

  public boolean mayGroupRows(String column) {
    return KeyName.of(column) != KeyName.NONE || TimeNames.isNamedAsTime(column);
  }

  public boolean namesDates(String column) {
    return TimeNames.isNamedAsDate(column);
  }

  public Map<String, String> chosenSplit(String data) {
    TableArguments given = PluginSpec.parse(data).bind(TableArguments.class);
    CsvTable table =
        CsvTable.read(given.choices(), given.reading(), given.further(), new TableCache());
    TableFindings found = TableFindings.of(table.split().train()).orElseThrow();
    Map<String, String> arguments = new HashMap<>(found.chosenSplit().arguments());
    found.timeColumn().ifPresent(column -> arguments.put("split-by", column));
    return arguments;
  }

  public ToDoubleFunction<String> timeReader(boolean monthFirst) {
    return cell -> BinaryCells.time(cell, monthFirst);
  }

  public boolean areDates(List<String> cells) {
    return BinaryCells.areDates(cells);
  }

  public Predicate<String> totalWords() {
    return Subtotals::namesTotal;
  }

  public boolean addUp(double own, double rest, long rows, long all) {
    return Subtotals.addUp(own, rest, rows, all);
  }

  public String manifest(String data) {
    return ManifestMaker.of(PluginSpec.parse(data)).toJson();
  }

  public String merge(List<Path> manifests) {
    return Manifest.merge(manifests).toJson();
  }

  public String dissent(String data) {
    Vote vote = new Vote(OptionalInt.empty());
    ManifestMaker.of(PluginSpec.parse(data), vote);
    return vote.dissent().entrySet().stream()
        .map(file -> Escape.oneLine(file.getKey().getFileName() + " " + file.getValue()))
        .collect(Collectors.joining("\n"));
  }

  public int[] packBySize(long[] sizes, int groups) {
    return SourcePacking.bySize(sizes, groups);
  }

  public byte[] measureSources(Path file, String schema, String column) {
    StreamedTable table =
        new StreamedTable(
            Schema.parse(schema, Schema.FILE_NAME),
            SchemaAnnotations.parse(schema, Schema.FILE_NAME),
            TableFormat.AUTO);
    List<SourceFinding> findings = SourceAudit.of(table.load(file, Optional.of(column))).findings();
    return Json.COMPACT.text(findings).getBytes(StandardCharsets.UTF_8);
  }

  public String packSources(
      String column, List<byte[]> panels, Map<String, Long> rows, Integer workers, Integer f) {
    List<SourceFinding> judged =
        panels.stream()
            .map(panel -> new String(panel, StandardCharsets.UTF_8))
            .flatMap(json -> Stream.of(Json.parse(json, SourceFinding[].class)))
            .toList();
    return Json.COMPACT.text(
        PackedSources.pack(
            column, judged, rows, Optional.ofNullable(workers), Optional.ofNullable(f)));
  }

  public Function<byte[], Function<byte[], double[]>> model(
      String schema, byte[] graph, byte[] weights) {
    return new RowModel(schema, graph, weights)::open;
  }

  public void checkUnits(String schema, byte[] header, List<byte[]> rows, List<String> accepted) {
    Queue<ByteBuffer> pending = new ArrayDeque<>(rows.stream().map(ByteBuffer::wrap).toList());
    TableReader.checkUnits(
        BinaryCells.table("Spark's table", ByteBuffer.wrap(header), pending::poll),
        Schema.parse(schema, Schema.FILE_NAME),
        SchemaAnnotations.parse(schema, Schema.FILE_NAME),
        accepted.stream().map(BinaryCells::normalize).toList());
  }
}
