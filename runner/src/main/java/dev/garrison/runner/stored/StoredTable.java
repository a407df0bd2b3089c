package dev.garrison.runner.stored;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.gson.JsonElement;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.data.tables.reading.DatePart;
import dev.garrison.data.tables.reading.EarlierEncoding;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.bundled.Csv;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.MissingMarks;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.options.PluginTree;
import dev.garrison.runner.process.Quietly;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.logging.log4j.LogManager;

/**
 * Spells out what releases up to 0.8.0 chose for a table without recording it: another encoding,
 * categories for a column of keys or with an unreadable cell, or the literal reading.
 */
public final class StoredTable {
  /** The arguments that may be added. They change nothing that the data's fingerprint misses. */
  public static final ImmutableSet<String> SUPPLIED =
      ImmutableSet.of("encoding", "reading", "category", "task", "schema");

  private static final List<String> FILES = List.of("file", "test-file");

  private StoredTable() {}

  /** Returns a command's data with the arguments that read them as a stored run did. */
  public static PluginSpec asRead(PluginRegistry registry, PluginSpec data, SavedRun run) {
    if (!run.mayNameRetired() || !data.isOneOf(Csv.class)) {
      return data;
    }
    PluginSpec table = withEncoding(data);
    JsonElement then =
        new AddedArguments(registry).complete(run.identity().json()).get("experiment");
    PluginSpec stored = PluginTree.withoutUnset(PluginTree.spec(then.getAsJsonObject()));
    Path schema = run.folder().resolve(Schema.FILE_NAME);
    if (!stored.isOneOf(Csv.class) || table.args().containsKey("schema") || !Files.exists(schema)) {
      return table;
    }
    JsonElement examples = run.identity().json().get("data");
    Optional<JsonElement> today = fingerprint(registry, stored, table);
    if (today.isPresent() && today.get().equals(examples)) {
      return table;
    }
    PluginSpec words = withCategories(table, Schema.read(schema));
    if (today.isPresent()) {
      // Either the table has changed, or the run has learnt from a column of keys
      boolean same =
          fingerprint(registry, stored, words).filter(found -> found.equals(examples)).isPresent();
      return same ? words : table;
    }
    PluginSpec literal = table.set("reading", "literal");
    if (fingerprint(registry, stored, literal)
        .filter(found -> found.equals(examples))
        .isPresent()) {
      return literal;
    }
    // Under a schema no outliers are left out, so it comes last.
    for (PluginSpec candidate : List.of(words, table.set("schema", schema.toString()))) {
      if (fingerprint(registry, stored, candidate).isPresent()) {
        return candidate;
      }
    }
    return table;
  }

  /** Returns a stored run's data with the encoding of their files, if they are a table. */
  static PluginSpec withEncoding(PluginSpec data) {
    PluginSpec table = data;
    for (String key : FILES) {
      if (data.isOneOf(Csv.class) && data.args().containsKey(key)) {
        table = EarlierEncoding.addTo(table, UserPath.parse(data.args().get(key)));
      }
    }
    return table;
  }

  private static PluginSpec withCategories(PluginSpec table, Schema schema) {
    if (!(schema.inputs() instanceof TableInputs inputs)) {
      return table;
    }
    Set<String> columns = new LinkedHashSet<>();
    for (Column column : inputs.columns()) {
      if (column instanceof Column.Categorical) {
        columns.add(column.name());
      }
    }
    columns.removeAll(DatePart.sources(inputs).keySet());
    columns.removeAll(MissingMarks.sources(inputs).keySet());
    PluginSpec words = columns.isEmpty() ? table : table.set("category", String.join("+", columns));
    return schema.label() instanceof Label.Classes ? words.set("task", "classification") : words;
  }

  /** Reads a table, with the stored run's arguments where it has none. Empty if it is refused. */
  private static Optional<JsonElement> fingerprint(
      PluginRegistry registry, PluginSpec stored, PluginSpec table) {
    Map<String, String> args = new LinkedHashMap<>(stored.args());
    // A resumed run has recorded these, but its first command lacks them.
    args.keySet().removeAll(SUPPLIED);
    args.putAll(registry.spelled(Experiment.KIND, table).args());
    PluginSpec whole = new PluginSpec(table.name(), ImmutableMap.copyOf(args));
    try {
      return Optional.of(
          Quietly.get(
              () -> Experiment.create(registry, whole, new Seed(0)).fingerprint().toJson()));
    } catch (UserException e) {
      LogManager.getLogger().debug("a stored table is refused as {}", table, e);
      return Optional.empty();
    }
  }
}
