package dev.garrison.experiments.sites;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.PluginSpec;
import dev.garrison.data.tables.PrivateTable;
import dev.garrison.data.tables.SiteTable;
import dev.garrison.data.tables.Table;
import dev.garrison.data.tables.TableReader;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.logging.log4j.LogManager;

/** Tables: text, workbooks, and Parquet files or folders. */
public final class TableData implements SiteFormat {
  /** What a table's reader would otherwise infer from other rows. */
  private static final ImmutableMap<String, String> NOTATION =
      ImmutableMap.of("decimal", "point", "date-order", "day-first", "encoding", "utf-8");

  @Override
  public String experiment() {
    return "csv";
  }

  @Override
  public boolean recognizes(Path path) {
    return !Files.isDirectory(path) || TableReader.readsFolder(path);
  }

  @Override
  public boolean hasColumns() {
    return true;
  }

  @Override
  public ImmutableMap<String, String> shortFormArguments(Map<String, String> given) {
    return given.containsKey("schema")
        ? ImmutableMap.of()
        : ImmutableMap.of("missing", "mean", "identifiers", "drop");
  }

  @Override
  public boolean takes(String argument) {
    return true;
  }

  @Override
  public Split read(SiteData source, Path schemaFile, Optional<Path> home, boolean stops) {
    Schema schema = Schema.read(schemaFile);
    SiteTableArguments given = arguments(source, schemaFile);
    if (given.lineBreaks()) {
      LogManager.getLogger().info("csv: line-breaks is ignored without a privacy budget");
    }
    Table table =
        SiteTable.load(
            given.request(),
            given.further(),
            SchemaAnnotations.read(given.reading().schema().orElseThrow()),
            given.accept(),
            home,
            stops);
    return source.checked(
        new Split(table.train(), table.test(), Optional.of(source.place())),
        table.schema(),
        schema);
  }

  private static SiteTableArguments arguments(SiteData source, Path schemaFile) {
    PluginSpec spec = source.spec();
    return (spec.args().containsKey("schema") ? spec : spec.set("schema", schemaFile.toString()))
        .bind(SiteTableArguments.class);
  }

  @Override
  public SiteData independent(SiteData data) {
    Map<String, String> given = data.spec().args();
    IndependentRows.require(
        given.getOrDefault("split", "hash").equals("hash"),
        given.getOrDefault("split", "").equals("inputs")
            ? "a privacy budget has its own split by the inputs; leave split:inputs out"
            : "a split by position lets one row move others; give split:hash, split-by or test-file");
    SiteData fixed = given.containsKey("test-file") ? data : data.with("split", "hash");
    for (Map.Entry<String, String> usual : NOTATION.entrySet()) {
      String value = given.getOrDefault(usual.getKey(), usual.getValue());
      IndependentRows.require(
          !value.equalsIgnoreCase("auto"),
          "%s:auto lets one row change how others are read; give a value, like %s"
              .formatted(usual.getKey(), usual.getValue()));
      fixed = fixed.with(usual.getKey(), value);
    }
    return fixed;
  }

  @Override
  public void checkPrivately(SiteData source, Optional<String> unit) {
    SiteTableArguments given = source.spec().bind(SiteTableArguments.class);
    PrivateTable.Terms terms = terms(given, unit);
    PrivateTable.check(given.request(), given.further(), terms, Runnable::run);
    if (terms.ownSchema()) {
      privateTable(given, terms, unlogged -> {});
    }
  }

  private static PrivateTable.Terms terms(SiteTableArguments own, Optional<String> unit) {
    return new PrivateTable.Terms(unit, own.reading().schema().isPresent(), own.lineBreaks());
  }

  private static PrivateTable privateTable(
      SiteTableArguments given, PrivateTable.Terms terms, Executor log) {
    PrivateTable rows =
        new PrivateTable(
            given.request(),
            given.further(),
            SchemaAnnotations.read(given.reading().schema().orElseThrow()),
            terms,
            log);
    rows.checkFit(given.accept());
    return rows;
  }

  @Override
  public PrivateExamples readPrivately(SiteData source, Optional<String> unit, Path schemaFile) {
    SiteTableArguments own = source.spec().bind(SiteTableArguments.class);
    PrivateTable.Terms terms = terms(own, unit);
    // The file may have changed since the site started
    PrivateTable.check(own.request(), own.further(), terms, unlogged -> {});
    PrivateTable rows = privateTable(arguments(source, schemaFile), terms, Runnable::run);
    Table table = rows.table();
    Split data = new Split(table.train(), table.test(), Optional.of(source.place()));
    return new PrivateExamples(
        source.checked(data, table.schema(), Schema.read(schemaFile)),
        rows.units(),
        rows.trainingRows(),
        rows.testRows(),
        rows.hasUsableTests(),
        rows.repeatedKeys());
  }
}
