package dev.garrison.data.tables;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.core.Seed;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.schema.Treatment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Reads a table's files, and splits the rows for training and tests. Used once. */
final class TableLoader {
  private static final Logger LOG = LogManager.getLogger();

  private final TableRequest request;
  private final TableOptions options;
  private final Notes notes;
  private final Notes testNotes;
  private final Mapping mapping;
  private final Optional<SplitMemory> memory;
  private final ColumnMisfits misfits = new ColumnMisfits();
  private final boolean atSite;
  private final List<Runnable> heldBack = new ArrayList<>();
  private Optional<String> overview = Optional.empty();
  private Optional<Inference> guesses = Optional.empty();
  private Optional<SourceColumn> source = Optional.empty();
  private Set<Long> totals = Set.of();

  /** The test rows are empty where they have their own file. */
  private record Parts(Rows train, Rows test) {}

  /** A site reports the {@link #misfits} itself, and may remember its split. */
  TableLoader(
      TableRequest request, TableOptions options, Optional<SplitMemory> memory, boolean atSite) {
    this.atSite = atSite;
    this.memory = memory;
    mapping = Mapping.of(options.mapping());
    this.options = options;
    this.request = request;
    notes = new Notes(request.file(), heldBack::add);
    testNotes = new Notes(request.testFile().orElse(request.file()), heldBack::add);
    notes.hold();
    testNotes.hold();
  }

  /** Logs the notes, which are held back until the table is read or refused. */
  void log() {
    loggingCalls().forEach(Runnable::run);
  }

  private List<Runnable> loggingCalls() {
    notes.flush();
    testNotes.flush();
    List<Runnable> calls = new ArrayList<>(heldBack);
    overview.ifPresent(text -> calls.add(() -> LOG.info(text)));
    return calls;
  }

  /** The columns that do not fit the schema. */
  ColumnMisfits misfits() {
    return misfits;
  }

  /** Reads the table, and holds its notes back. The annotations are those of an imposed schema. */
  UnloggedTable unlogged(SchemaAnnotations annotations) {
    if (atSite || options.choosesTestRows()) {
      checkRequest(request, options, notes);
    }
    checkFile(request, notes);
    if (request.schema().isEmpty()) {
      notes.findings().addSharedChoice(SharedChoice.SCHEMA, 0);
    }
    if (!options.readsBySource()) {
      notes.findings().addSharedChoice(SharedChoice.NOTATION, 0);
    }
    Table table = request.schema().isPresent() ? imposed(annotations) : learnt();
    return new UnloggedTable(table, loggingCalls());
  }

  static void checkRequest(TableRequest request, TableOptions options, Notes notes) {
    checkFile(request, notes);
    if (request.testFile().isPresent()
        && (options.choosesTestRows() || options.splitBy().isPresent())) {
      throw notes.refusal("test-file has the test rows; leave split and split-by out");
    }
  }

  private static void checkFile(TableRequest request, Notes notes) {
    Path path = request.file();
    if (Files.exists(path) && !Files.isRegularFile(path) && FileFormat.of(path).isEmpty()) {
      throw notes.refusal(
          "is a pipe, or a folder without Parquet files; save the table as one file");
    }
  }

  /** Summarizes all rows of the file, which may be of one class. */
  TableSummary summary(int minCount) {
    checkFile(request, notes);
    findTotals(file -> new Inference(file, request, options).ofSummary().fields());
    Inference inference;
    Fields fields;
    try (TableFile file = open()) {
      inference = new Inference(file, request, options).ofSummary();
      fields = inference.fields();
    }
    try (TableFile file = open()) {
      Cleaning cleaned =
          cleaned(file, fields, read(file, fields, request.missing()), Treatment.NONE)
              .ofPlaceholders(request.missing());
      Rows rows = cleaned.rows();
      file.warnOfUnusedValues();
      new TableReview(options, fields, Optional.of(inference), notes).ofLabel(rows, request);
      review(fields).ofColumns(rows);
      Outliers.check(fields, rows, notes);
      return Summarizer.of(file, cleaned, request, minCount);
    }
  }

  private Table imposed(SchemaAnnotations given) {
    Schema schema = ImposedSchema.of(request, options, notes);
    try (TableFile file = open(request.file(), schema, given, notes)) {
      source = SourceColumn.of(file, options, row -> false);
      SchemaAnnotations annotations = withSource(given);
      Fields fields = new Matching(file, schema, annotations).fields(true);
      ImposedSchema.checkColumns(request, file, fields);
      noteSourceInput(file, fields);
      TableSplit split = new TableSplit(request, options, file, fields);
      KeySearch keys = KeySearch.beside(file, fields, searchesKeys(), source);
      TableInputs.Missing missing = Matching.table(schema, notes).missing();
      Consumer<Row> examples = split::add;
      Cleaning cleaned =
          cleaned(
                  file,
                  fields,
                  read(file, fields, missing, source, examples.andThen(keys::add)),
                  given.treatment())
              .ofPlaceholders(missing);
      Rows rows = cleaned.rows();
      keys.tell(keys.keys(schema.label() instanceof Label.Classes), options);
      fields.compareUnits(annotations);
      file.warnOfUnusedValues();
      Outliers.check(fields, rows, notes);
      misfits.add(schema, annotations, fields, rows, notes);
      ConstantColumns.warnOfVarying(Matching.table(schema, notes).columns(), rows, notes);
      // These rows, or those of other sites, may have other words to learn from
      return table(
          schema,
          annotations
              .withConstantWords(Set.of())
              .withTreatment(cleaned.treatment())
              .withFillsMerged(annotations.fillsMerged() || file.fillsMerged()),
          split(split, cleaned));
    }
  }

  private Table learnt() {
    findTotals(file -> new Inference(file, request, options).fields());
    Fields fields;
    try (TableFile file = open()) {
      Inference inference = new Inference(file, request, options);
      fields = inference.fields();
      guesses = Optional.of(inference);
    }
    try (TableFile file = open()) {
      noteSourceInput(file, fields);
      TableSplit split = new TableSplit(request, options, file, fields);
      source = SourceColumn.of(file, options, guesses.orElseThrow()::hasStrayLabel);
      Rows read = read(file, fields, request.missing(), source, split::add);
      Cleaning cleaned =
          cleaned(file, fields, read, Treatment.NONE).ofPlaceholders(request.missing());
      review(fields).ofLabel(cleaned.rows(), request);
      fields = cleaned.withMarks().fields();
      if (options.mapping().isPresent()) {
        String argument = ReaderArgument.of("mapping", options.mapping().get().toString());
        notes.info(
            "to predict from a file like this one, give garrison predict --table " + argument);
      }
      file.warnOfUnusedValues();
      Parts parts = withoutOutliers(fields, split(split, cleaned));
      boolean dropsConstants = !request.format().literal();
      SchemaFit fit =
          new SchemaFit(
              file,
              fields,
              request,
              parts.train().values(),
              cleaned.rows().values(),
              dropsConstants);
      parts.train().sources().ifPresent(fit::bySource);
      Schema schema = fit.schema();
      return table(schema, withSource(fit.annotations().withTreatment(cleaned.treatment())), parts);
    }
  }

  private Cleaning cleaned(TableFile file, Fields fields, Rows rows, Treatment recorded) {
    return new Cleaning(file, request, options, recorded, fields, rows).ofTotals(true);
  }

  private boolean searchesKeys() {
    return options.acts() && options.groupedBy().isEmpty() && request.testFile().isEmpty();
  }

  private void noteSourceInput(TableFile file, Fields fields) {
    notes.findings().setSourceInput(SourceColumn.inputIn(fields, file, options).map(Field::name));
  }

  /** Records the sources' column, so that test files and predictions are read by source too. */
  private SchemaAnnotations withSource(SchemaAnnotations annotations) {
    Optional<String> column = source.map(SourceColumn::name).or(annotations::sourceColumn);
    return annotations.withSourceColumn(column.filter(name -> options.readsBySource()));
  }

  private TableReview review(Fields fields) {
    return new TableReview(options, fields, guesses, notes);
  }

  /**
   * Test rows all stay, since new rows will have such cells too. So do rows with sources: they are
   * evidence, and no source may decide about another's rows.
   */
  private Parts withoutOutliers(Fields fields, Parts parts) {
    Inference inference = guesses.orElseThrow();
    Rows train =
        Outliers.without(
            fields,
            parts.train(),
            field ->
                !options.isolated()
                    && source.isEmpty()
                    && inference.guessed(field.position()).isPresent(),
            notes);
    Outliers.check(fields, parts.test(), notes);
    return new Parts(train, parts.test());
  }

  private TableFormat format(SchemaAnnotations annotations) {
    return request.format().fillingMerged(!options.isolated() || annotations.fillsMerged());
  }

  private boolean leavesTotalsOut() {
    return options.comparesRows() && options.totals() != Treatment.Totals.KEEP;
  }

  private void findTotals(Function<TableFile, Fields> columns) {
    if (leavesTotalsOut()) {
      totals = TotalLines.find(() -> open(Notes.unlogged(request.file())), columns, options, notes);
    }
  }

  /** Opens a file that a schema describes. */
  private TableFile open(Path path, Schema schema, SchemaAnnotations annotations, Notes told) {
    TableFormat format = format(annotations);
    Set<Long> lines = Set.of();
    if (leavesTotalsOut() && !annotations.treatment().keepsTotals() && told.isAboutStoredFile()) {
      lines =
          TotalLines.find(
              () -> Matching.open(path, format, schema, mapping, Notes.unlogged(path)),
              file -> new Matching(file, schema, annotations).fields(true),
              options,
              told);
    }
    return Matching.open(path, format, schema, mapping, told).without(lines);
  }

  private TableFile open() {
    return open(notes).without(totals);
  }

  private TableFile open(Notes told) {
    List<String> label =
        Stream.of(request.label())
            .filter(name -> request.format().literal() || !name.equals("last"))
            .toList();
    return TableFile.open(
        request.file(),
        format(SchemaAnnotations.NONE),
        label,
        !request.format().literal(),
        mapping,
        told);
  }

  private Rows read(TableFile file, Fields fields, TableInputs.Missing missing) {
    return read(file, fields, missing, source.flatMap(column -> column.in(file)), row -> {});
  }

  private Rows read(
      TableFile file,
      Fields fields,
      TableInputs.Missing missing,
      Optional<SourceColumn> sources,
      Consumer<Row> examples) {
    file.checkConversions(fields);
    guesses.ifPresent(guessed -> guessed.tolerateFewSources(fields));
    Optional<SplitKeys> keys =
        (options.hashes() || memory.isPresent()) && !isTestFileWithoutGroups(file)
            ? Optional.of(new SplitKeys(file, fields, options.splitBy()))
            : Optional.empty();
    if (!options.isolated()) {
      keys.ifPresent(SplitKeys::allowBlanks);
    }
    return RawRows.read(file, fields, missing, keys, sources, examples);
  }

  private boolean isTestFileWithoutGroups(TableFile file) {
    return file.notes() == testNotes
        && options.splitBy().filter(name -> file.names().find(name).isEmpty()).isPresent();
  }

  /** Takes the test rows out; both parts keep the file's order. */
  private Parts split(TableSplit split, Cleaning cleaned) {
    Fields fields = cleaned.fields();
    Rows rows = split.keyed(cleaned, review(fields));
    if (request.testFile().isPresent()) {
      review(fields).ofColumns(rows);
      return new Parts(rows, rows.only(new int[0]));
    }
    HeldOut division = split.divide(rows, memory);
    review(fields).ofSplit(rows, division, split.times(rows));
    review(fields).ofColumns(rows);
    Rows plain =
        memory.isPresent()
            ? new Rows(rows.values(), rows.lines(), ImmutableLongArray.of())
                .withSparse(rows.sparse())
            : rows;
    return new Parts(plain.only(division.kept()), plain.only(division.held()));
  }

  static Seed splitSeed(TableRequest request) {
    return new Seed(request.dataSeed()).derive("test rows");
  }

  static void checkParts(HeldOut division, boolean grouped, Notes notes) {
    int[] test = division.held();
    if (test.length == 0 || division.kept().length == 0) {
      throw notes.refusal(
          "the split by hash leaves no %s row, since there are too few different %s; choose another data-seed or test-share"
              .formatted(test.length == 0 ? "test" : "training", grouped ? "groups" : "rows"));
    }
  }

  private Table table(Schema schema, SchemaAnnotations annotations, Parts parts) {
    TableInputs inputs = Matching.table(schema, notes);
    notes.findings().sourceInput().ifPresent(column -> checkOtherInputs(inputs, column));
    Rows test = parts.test();
    if (request.testFile().isPresent()) {
      try (TableFile file = open(request.testFile().get(), schema, annotations, testNotes)) {
        Fields fields = new Matching(file, schema, annotations).fields(true);
        fields.allowAnyWord(annotations.constantWords());
        test =
            cleaned(file, fields, read(file, fields, inputs.missing()), annotations.treatment())
                .rows();
        Placeholders.check(fields, test, testNotes, annotations.treatment());
        // To score all of a table's rows, it is named as its own test file
        if (!request.testFile().get().equals(request.file())) {
          review(fields).ofTestFile(parts.train(), test);
        }
        misfits.add(schema, annotations, fields, test, testNotes);
        fields.compareUnits(annotations);
      }
    }
    if (!atSite) {
      misfits.warnExceptOf(Set.of());
    }
    String summary =
        notes.about(
            "%d training and %d test rows; %d inputs from %d columns; label: column %s, %s"
                .formatted(
                    parts.train().size(),
                    test.size(),
                    inputs.width(),
                    inputs.columns().size(),
                    schema.label().name(),
                    describe(schema.label())));
    overview = Optional.of(summary);
    return new Table(
        schema,
        new EncodedRows(parts.train(), schema, annotations, notes),
        new EncodedRows(test, schema, annotations, testNotes),
        ImmutableList.copyOf(Iterables.concat(notes.all(), testNotes.all())));
  }

  private void checkOtherInputs(TableInputs inputs, String source) {
    if (inputs.columns().stream()
        .allMatch(input -> input.name().equals(source) || input.width() == 0)) {
      throw notes.refusal(
          "column %s names the sources, and is the only input; add one by which they can be judged, or leave --source out"
              .formatted(Escape.excerpt(source)));
    }
  }

  private static String describe(Label label) {
    if (label instanceof Label.Value value) {
      Scaling scaling = value.scaling();
      String moments =
          " with mean %s and deviation %s"
              .formatted(
                  Phrases.rounded(scaling.mean(), 6), Phrases.rounded(scaling.deviation(), 6));
      return "a real value%s; task:classification makes classes of it"
          .formatted(scaling.equals(Scaling.NONE) ? "" : moments);
    }
    return "classes " + Notes.some(((Label.Classes) label).names());
  }
}
