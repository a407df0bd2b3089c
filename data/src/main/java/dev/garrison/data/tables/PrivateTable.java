package dev.garrison.data.tables;

import dev.garrison.core.UserException;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.splits.SamplingUnits;
import dev.garrison.data.tables.reading.ColumnNames;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.ImposedSchema;
import dev.garrison.data.tables.reading.Mapping;
import dev.garrison.data.tables.reading.Matching;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.PrivateRecords;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.logging.log4j.LogManager;

/**
 * A site's table under a privacy budget. A server sees whether the site joins, so a server's schema
 * is refused only for the header or for a whole column's form, never for a value of its choice. One
 * thread.
 */
public final class PrivateTable {
  private final TableRequest request;
  private final TableOptions options;
  private final SchemaAnnotations annotations;
  private final Terms terms;
  private final Executor log;
  private final Notes notes;
  private final Schema schema;
  private final ColumnMisfits misfits = new ColumnMisfits();
  private final PrivateRows rows;
  private final PrivateRows testRows;
  private final int[] train;
  private final int[] test;

  /**
   * What the member has settled.
   *
   * @param unit the column that groups the rows; empty for none
   * @param ownSchema whether the member has fixed the schema, so that any misfit can be refused
   * @param lineBreaks whether a quoted cell may hold lines that look like rows
   */
  public record Terms(Optional<String> unit, boolean ownSchema, boolean lineBreaks) {}

  /**
   * Reads the table, and splits it by hash unless it has a test file.
   *
   * @param log runs or drops each logging call
   */
  public PrivateTable(
      TableRequest request,
      TableOptions options,
      SchemaAnnotations annotations,
      Terms terms,
      Executor log) {
    this.terms = terms;
    this.log = log;
    this.request = request;
    this.options = options;
    this.annotations = annotations.withConstantWords(Set.of());
    notes = new Notes(request.file(), log);
    TableLoader.checkRequest(request, options, notes);
    schema = ImposedSchema.of(request, options, notes);
    rows = read(request.file(), terms.unit());
    if (request.testFile().isPresent()) {
      testRows = read(request.testFile().get(), Optional.empty());
      train = rows.all();
      test = testRows.all();
    } else {
      HeldOut division =
          rows.split(request.testShare(), TableSplit.seed(request), this.annotations);
      if (rows.splitsByColumn()) {
        TableSplit.checkParts(division, true, notes);
      }
      testRows = rows;
      train = division.kept();
      test = division.held();
    }
    if (!hasUsableTests()) {
      notes.warn("no test row can be used, so this site has no scores");
    }
  }

  /**
   * Makes the refusals that depend on cells, and that need no server's schema.
   *
   * @param request has a schema only if that is the member's own
   */
  public static void check(TableRequest request, TableOptions options, Terms terms, Executor log) {
    // The reading for a task logs the notes on the layout
    Notes notes = Notes.unlogged(request.file());
    TableLoader.checkRequest(request, options, notes);
    try (TableFile file = open(request.file(), request, options, terms, notes)) {
      PrivateColumns columns = new PrivateColumns(request, file);
      ColumnNames names = file.names();
      options
          .splitBy()
          .filter(name -> !terms.unit().equals(Optional.of(name)))
          .ifPresent(name -> columns.checkSplit(names.resolve("split-by", name)));
      Optional<Fields> fields =
          request.schema().map(own -> new Matching(file, own, SchemaAnnotations.NONE).fields(true));
      Notes warnings = new Notes(request.file(), log);
      warnings.hold();
      try {
        columns.survey(fields, warnings);
      } finally {
        warnings.release();
      }
    }
    if (request.testFile().isPresent()) {
      Path path = request.testFile().get();
      try (TableFile file = open(path, request, options, terms, Notes.unlogged(path))) {
        file.rows().forEach(wellFormed -> {});
      }
    }
  }

  private static TableFile open(
      Path path, TableRequest request, TableOptions options, Terms terms, Notes notes) {
    boolean keyed = terms.unit().isPresent() && path.equals(request.file());
    boolean named =
        keyed
            || request
                .schema()
                .map(schema -> Matching.table(schema, notes).notation().header())
                .orElse(true);
    return PrivateRecords.open(
        path,
        keyed || terms.ownSchema() ? request.format().orHeader(named) : request.format(),
        named,
        terms.unit().filter(name -> options.mapping().isEmpty()),
        terms.lineBreaks(),
        Mapping.of(options.mapping()),
        notes);
  }

  private PrivateRows read(Path path, Optional<String> unit) {
    Notes own = new Notes(path, log);
    try (TableFile file = open(path, request, options, terms, own)) {
      Fields fields = new Matching(file, schema, annotations).fields(true);
      if (path.equals(request.file())) {
        ImposedSchema.checkColumns(request, file, fields);
        if (!Matching.table(schema, own).notation().header() && !file.apparentName(0).equals("0")) {
          own.warn(
              "the schema takes the columns by position, so the privacy budget holds only if every export has them in the same order");
        }
        if (!terms.ownSchema()) {
          try (TableFile again = open(path, request, options, terms, Notes.unlogged(path))) {
            new PrivateColumns(request, again).checkUse(fields);
          }
        }
      }
      if (terms.ownSchema()) {
        file.checkFlat(fields.positions());
      }
      fields.checkConversions(file);
      PrivateRows read = new PrivateRows(file, schema, fields, options.splitBy(), unit);
      Rows usable = read.usable(read.all());

      TableReview.ofFixedRows(fields, usable, own, annotations.treatment());
      new TableReview(request, options, new Questions(own)).ofOutliers(fields, usable, false);
      file.warnOfUnusedValues();
      misfits.add(schema, annotations, fields, usable, own);
      return read;
    }
  }

  /**
   * Reports the columns that are far off the schema.
   *
   * @param accept those that may be, like {@code a+b}
   */
  public void checkFit(Optional<String> accept) {
    Optional<String> problem = SiteTable.problem(misfits, accept, schema, notes);
    if (!terms.ownSchema()) {
      problem.ifPresent(text ->
          LogManager.getLogger()
              .warn(
                  "{} (the site goes on, since a refusal would tell the server about its rows; with schema:FILE in --data, it would stop)",
                  text));
    } else if (problem.isPresent()) {
      throw new UserException(problem.get());
    } else if (units().count() == 0) {
      throw rows.usable(rows.all()).size() == 0
          ? rows.noneUsable()
          : notes.refusal(
              "the split leaves no training row; choose another data-seed or test-share");
    }
  }

  /** The usable rows. */
  public Table table() {
    misfits.warnOfUnscaled(request);
    return new Table(
        schema,
        rows.examples(train, annotations),
        testRows.examples(test, annotations),
        notes.all());
  }

  /** The units among the training examples of {@link #table}. */
  public SamplingUnits units() {
    return rows.units(train);
  }

  /**
   * A number of training rows that no schema changes: under a split by contents, the expected one.
   */
  public int trainingRows() {
    return train.length + test.length - testRows();
  }

  /** The same for the test rows. */
  public int testRows() {
    return request.testFile().isPresent() || rows.splitsByColumn()
        ? test.length
        : (int) (request.testShare() * (train.length + test.length));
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
