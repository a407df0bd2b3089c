package dev.garrison.data.tables;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.tables.inference.TableSummary;
import dev.garrison.data.tables.reading.ColumnNames;
import dev.garrison.data.tables.reading.Matching;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.schema.Treatment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** One site's table under a federation's schema. */
public final class SiteTable {
  private static final Logger LOG = LogManager.getLogger();

  private final SchemaAnnotations annotations;
  private final Optional<Path> remembered;

  /** These two belong to the last reading. The loader is null until a reading has begun. */
  private TableLoader loader;

  private Optional<SplitMemory> memory = Optional.empty();

  private SiteTable(SchemaAnnotations annotations, Optional<Path> remembered) {
    this.annotations = annotations;
    this.remembered = remembered;
  }

  /**
   * Reads and splits a table, in the same way at a real site and in a rehearsal.
   *
   * @param accept the columns that may be far off the schema, like {@code a+b}
   * @param home remembers the default split
   * @param stops whether another such column is refused, or only warned of
   */
  public static Table load(
      TableRequest request,
      TableOptions options,
      SchemaAnnotations annotations,
      Optional<String> accept,
      Optional<Path> home,
      boolean stops) {
    SiteTable site = new SiteTable(annotations, home.map(dir -> dir.resolve("split.json")));
    try {
      Table table = site.split(request, options);
      Optional<String> problem =
          problem(site.loader.misfits(), accept, table.schema(), new Notes(request.file()));
      if (stops && problem.isPresent()) {
        throw new UserException(problem.get());
      }
      problem.ifPresent(LOG::warn);
      site.loader.misfits().warnOfUnscaled(request);
      site.memory.ifPresent(SplitMemory::save);
      return table;
    } finally {
      if (site.loader != null) {
        site.loader.log();
      }
    }
  }

  /** A split that the home remembers stays, and a server's schema has no say in it. */
  private Table split(TableRequest request, TableOptions options) {
    if (options.splitBy().isPresent()
        || request.testFile().isPresent()
        || remembered.filter(Files::exists).isPresent()) {
      return read(request, options).table();
    }
    Table table = new SplitChoice(request, options, this::read).table(Treatment.NONE).table();
    for (String reason : TableFindings.of(table.train()).orElseThrow().chosenSplit().reasons()) {
      new Notes(request.file()).info("chose " + reason);
    }
    return table;
  }

  private UnloggedTable read(TableRequest request, TableOptions options) {
    boolean isDefault =
        request.testFile().isEmpty()
            && (options.split().isEmpty() || options.is(Treatment.Method.BLOCKS))
            && !options.hashes();
    memory = remembered.filter(file -> isDefault).map(file -> new SplitMemory(file, request));
    loader = new TableLoader(request, options, memory, true);
    return loader.unlogged(annotations);
  }

  /** Warns of the columns that differ a little, and describes those that stop a site. */
  static Optional<String> problem(
      ColumnMisfits found, Optional<String> accept, Schema schema, Notes notes) {
    Set<String> accepted = accept.map(list -> columns(list, schema, notes)).orElse(Set.of());
    Map<String, String> misfits = found.farOff();
    found.warnExceptOf(Sets.union(accepted, misfits.keySet()));
    Maps.filterKeys(misfits, accepted::contains)
        .values()
        .forEach(text -> LOG.info("{}; accepted", text));
    Map<String, String> open = Maps.filterKeys(misfits, name -> !accepted.contains(name));
    if (open.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Escape.oneLine(
            "%s; convert with mapping:FILE, or add %s if the cells are right"
                .formatted(
                    String.join("; ", open.values()),
                    ReaderArgument.of("accept", String.join("+", misfits.keySet())))));
  }

  /**
   * Refuses a schema that trains on free text which the member has not named, since a server
   * chooses the schema.
   *
   * @param named the member's columns of text, like {@code a+b}
   */
  public static void requireNamedText(Schema schema, Optional<String> named, Path file) {
    List<String> names =
        Lists.transform(((TableInputs) schema.inputs()).textColumns(), Column::name);
    if (names.isEmpty()) {
      return;
    }
    Notes notes = new Notes(file);
    ColumnNames columns = new ColumnNames(Optional.of(new Row(1, names)), names.size(), notes);
    Set<Integer> accepted = new HashSet<>();
    for (String name : named.map(columns::split).orElse(List.of())) {
      columns.find(name).ifPresent(accepted::add);
    }
    if (accepted.size() < names.size()) {
      throw notes.refusal(
          "the schema trains on the free text in %s, so updates can tell the server which words occur; add %s to --data to accept that, or ask for a schema without it",
          Notes.some(names), ReaderArgument.of("text", String.join("+", names)));
    }
  }

  private static Set<String> columns(String list, Schema schema, Notes notes) {
    List<String> all = Matching.known(Matching.table(schema, notes), schema.label());
    ColumnNames names = new ColumnNames(Optional.of(new Row(1, all)), all.size(), notes);
    Set<String> found = new HashSet<>();
    notes.hold();
    for (String name : names.split(list)) {
      // The next run's schema may lack a column that an earlier one had
      Optional<String> column = names.find(name).map(names::get);
      column.ifPresent(found::add);
      if (column.isEmpty()) {
        notes.infoOnColumn(name, "accept:%s is ignored, since the schema has no such column", name);
      }
    }
    notes.release();
    return found;
  }

  /** Summarizes a table, leaving out what fewer than {@code minCount} rows have. */
  public static TableSummary summarize(TableRequest request, TableOptions options, int minCount) {
    TableLoader loader = new TableLoader(request, options, Optional.empty(), false);
    try {
      return loader.summary(minCount);
    } finally {
      loader.log();
    }
  }
}
