package dev.garrison.experiments.internal.tables;

import dev.garrison.core.UserException;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.internal.privacy.SamplingUnits;
import dev.garrison.experiments.internal.splits.HeldOut;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.logging.log4j.LogManager;

/**
 * A site's table under a privacy budget. A server sees whether the site joins, so no single cell
 * that misfits the server's schema leads to a refusal. One thread.
 */
@Internal
public final class PrivateTable {
  /** Drawn once, so that a server gains nothing by having the site join again. */
  private static final double SECRET = new SecureRandom().nextDouble();

  private final TableRequest request;
  private final TableOptions options;
  private final SchemaAnnotations annotations;
  private final Notes notes;
  private final Schema schema;
  private final Map<String, String> misfits = new LinkedHashMap<>();
  private final Map<String, String> grossMisfits = new LinkedHashMap<>();
  private final PrivateRows rows;
  private final PrivateRows testRows;
  private final int[] train;
  private final int[] test;

  /**
   * Reads the table, and splits it by hash unless it has a test file.
   *
   * @param unit the column that groups the rows; empty for none
   */
  public PrivateTable(
      TableRequest request,
      TableOptions options,
      SchemaAnnotations annotations,
      Optional<String> unit) {
    this.request = request;
    this.options = options;
    this.annotations = annotations.withConstantWords(Set.of());
    notes = new Notes(request.file());
    TableLoader.checkRequest(request, options, notes);
    schema = ImposedSchema.of(request, options, notes);
    rows = read(request.file(), unit);
    if (request.testFile().isPresent()) {
      testRows = read(request.testFile().get(), Optional.empty());
      train = rows.all();
      test = testRows.all();
    } else {
      HeldOut division = rows.split(request.testShare(), TableLoader.splitSeed(request));
      TableLoader.checkParts(division, unit.isPresent() || options.splitBy().isPresent(), notes);
      testRows = rows;
      train = division.kept();
      test = division.held();
    }
    if (!hasUsableTests()) {
      notes.warn("no test row can be used, so this site has no scores");
    }
  }

  private PrivateRows read(Path path, Optional<String> unit) {
    Notes own = new Notes(path);
    Mapping mapping = Mapping.of(options.mapping());
    boolean header = unit.isPresent() || Matching.table(schema, own).notation().header();
    // The schema's names must not help to find the header: they could be one patient's cells
    try (TableFile file =
        TableFile.openPrivately(
            path, request.format().orHeader(header), unit.stream().toList(), mapping, own)) {
      Fields fields = new Matching(file, schema, annotations).fields(true);
      if (path.equals(request.file())) {
        ImposedSchema.checkColumns(request, file, fields);
      }
      file.checkConversions(fields);
      PrivateRows read = new PrivateRows(file, schema, fields, options.splitBy(), unit);
      Rows usable = read.usable(read.all());
      fields.compareUnits(annotations);
      Placeholders.check(fields, usable.values(), own);
      Outliers.check(fields, usable, own);
      file.warnOfUnusedValues();
      ColumnMisfits.of(schema, fields, usable, own).forEach(misfits::putIfAbsent);
      ColumnMisfits.gross(schema, fields, usable, read.all().length, SECRET, own)
          .forEach(grossMisfits::putIfAbsent);
      return read;
    }
  }

  /**
   * Reports the columns that are far off the schema.
   *
   * @param accept those that may be, like {@code a+b}
   * @param ownSchema whether the member has fixed the schema, so that any misfit can be refused
   */
  public void checkFit(Optional<String> accept, boolean ownSchema) {
    Set<String> accepted =
        accept.map(list -> SiteTable.columns(list, schema, notes)).orElse(Set.of());
    Optional<String> problem = SiteTable.problem(misfits, accepted);
    if (!ownSchema) {
      if (!accepted.containsAll(grossMisfits.keySet())) {
        throw new UserException(SiteTable.problem(grossMisfits, accepted).orElseThrow());
      }
      problem.ifPresent(
          text ->
              LogManager.getLogger()
                  .warn(
                      "{} (the site goes on, since a refusal would tell the server about its rows)",
                      text));
    } else if (problem.isPresent()) {
      throw new UserException(problem.get());
    } else if (units().count() == 0) {
      throw rows.noneUsable();
    }
  }

  /** The usable rows. */
  public Table table() {
    Table table =
        new Table(
            schema,
            rows.examples(train, annotations),
            testRows.examples(test, annotations),
            notes.all());
    SiteTable.warnOfUnscaled(table, request);
    return table;
  }

  /** The units among the training examples of {@link #table}. */
  public SamplingUnits units() {
    return rows.units(train);
  }

  /** The number of training rows, whether or not they fit the schema. */
  public int trainingRows() {
    return train.length;
  }

  /** The same for the test rows. */
  public int testRows() {
    return test.length;
  }

  /** Whether any test row fits the schema. */
  public boolean hasUsableTests() {
    return testRows.usable(test).size() > 0;
  }

  /** For each column that seems to name persons with several rows, the most rows of one. */
  public Map<String, Integer> repeatedKeys() {
    return rows.repeatedKeys();
  }
}
