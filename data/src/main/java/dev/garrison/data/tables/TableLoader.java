package dev.garrison.data.tables;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.tables.inference.Inference;
import dev.garrison.data.tables.inference.KeySearch;
import dev.garrison.data.tables.inference.SchemaFit;
import dev.garrison.data.tables.inference.Summarizer;
import dev.garrison.data.tables.inference.TableSummary;
import dev.garrison.data.tables.reading.ConstantColumns;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.FileFormat;
import dev.garrison.data.tables.reading.ImposedSchema;
import dev.garrison.data.tables.reading.Mapping;
import dev.garrison.data.tables.reading.Matching;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.SharedChoice;
import dev.garrison.data.tables.reading.SourceColumn;
import dev.garrison.data.tables.reading.SplitKeys;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableFormat;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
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
  private final TableReview review;
  private final Mapping mapping;
  private final Optional<SplitMemory> memory;
  private final ColumnMisfits misfits = new ColumnMisfits();
  private final boolean atSite;
  private final List<Runnable> heldBack = new ArrayList<>();
  private Optional<String> overview = Optional.empty();

  private Optional<SourceColumn> source = Optional.empty();

  /** The test rows are empty where they have their own file. */
  private record Parts(Rows train, Rows test, Optional<String> timeColumn) {}

  /** What the passes before the reading have found: the columns, and the lines of totals. */
  private record Inferred(Inference inference, Fields fields, Set<Long> totals) {}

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
    review = new TableReview(request, options, new Questions(notes, Optional.empty()));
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
      notes.addSharedChoice(SharedChoice.SCHEMA, 0);
    }
    if (!options.readsBySource()) {
      notes.addSharedChoice(SharedChoice.NOTATION, 0);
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
    Inferred inferred = infer(file -> new Inference(file, request, options).ofSummary());
    Fields fields = inferred.fields();
    try (TableFile file = open(notes).without(inferred.totals())) {
      Cleaning cleaned =
          read(file, fields, request.missing(), Treatment.NONE, _ -> {})
              .ofPlaceholders(request.missing());
      fields = cleaned.fields();
      Rows rows = cleaned.rows();
      file.warnOfUnusedValues();
      review.ofClasses(file, fields.label());
      review.ofLabel(fields, rows, inferred.inference());
      review.ofColumns(fields, rows);
      review.ofOutliers(fields, rows);
      return Summarizer.of(file, fields, rows.values(), request, minCount);
    }
  }

  private Inferred infer(Function<TableFile, Inference> start) {
    Set<Long> totals =
        review.totalLines(
            () -> open(Notes.unlogged(request.file())), file -> start.apply(file).fields(), notes);
    try (TableFile file = open(notes).without(totals)) {
      Inference inference = start.apply(file);
      Fields fields = inference.fields();
      review.ofKeys(inference.ignoredKeys(), false);
      return new Inferred(inference, fields, totals);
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
          read(file, fields, missing, given.treatment(), examples.andThen(keys::add))
              .ofPlaceholders(missing);
      Rows rows = cleaned.rows();
      review.ofKeys(keys.keys(schema.label() instanceof Label.Classes), false);
      fields.compareUnits(annotations);
      file.warnOfUnusedValues();
      review.ofOutliers(fields, rows);
      misfits.add(schema, annotations, fields, rows, notes);
      ConstantColumns.warnOfVarying(Matching.table(schema, notes).columns(), rows.values(), notes);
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
    Inferred inferred = infer(file -> new Inference(file, request, options));
    Fields fields = inferred.fields();
    try (TableFile file = open(notes).without(inferred.totals())) {
      noteSourceInput(file, fields);
      TableSplit split = new TableSplit(request, options, file, fields);
      source = SourceColumn.of(file, options, inferred.inference()::hasStrayLabel);
      Cleaning cleaned =
          read(file, fields, request.missing(), Treatment.NONE, split::add)
              .ofPlaceholders(request.missing());
      review.ofClasses(file, fields.label());
      review.ofLabel(cleaned.fields(), cleaned.rows(), inferred.inference());
      fields = cleaned.ofOutliers().withMarks().fields();
      if (options.mapping().isPresent()) {
        String argument = ReaderArgument.of("mapping", options.mapping().get().toString());
        notes.info(
            "to predict from a file like this one, give garrison predict --table " + argument);
      }
      file.warnOfUnusedValues();
      Parts all = split(split, cleaned);
      boolean drops = !options.isLossless() && !options.isolated() && source.isEmpty();
      Parts parts =
          new Parts(review.ofOutliers(fields, all.train(), drops), all.test(), all.timeColumn());
      review.ofOutliers(fields, parts.test());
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

  private boolean searchesKeys() {
    return options.acts() && options.groupedBy().isEmpty() && request.testFile().isEmpty();
  }

  private void noteSourceInput(TableFile file, Fields fields) {
    notes.setSourceInput(SourceColumn.inputIn(fields, file, options).map(Field::name));
  }

  /** Records the sources' column, so that test files and predictions are read by source too. */
  private SchemaAnnotations withSource(SchemaAnnotations annotations) {
    Optional<String> column = source.map(SourceColumn::name).or(annotations::sourceColumn);
    return annotations.withSourceColumn(column.filter(name -> options.readsBySource()));
  }

  private TableFormat format(SchemaAnnotations annotations) {
    return request.format().fillingMerged(!options.isolated() || annotations.fillsMerged());
  }

  /** Opens a file that a schema describes. */
  private TableFile open(Path path, Schema schema, SchemaAnnotations annotations, Notes told) {
    TableFormat format = format(annotations);
    Set<Long> lines = Set.of();
    if (!annotations.treatment().keepsTotals() && told.isAboutStoredFile()) {
      lines =
          review.totalLines(
              () -> Matching.open(path, format, schema, mapping, Notes.unlogged(path)),
              file -> new Matching(file, schema, annotations).fields(true),
              told);
    }
    return Matching.open(path, format, schema, mapping, told).without(lines);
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

  /** Reads a file's rows without their totals, and shows each example to a listener. */
  private Cleaning read(
      TableFile file,
      Fields fields,
      TableInputs.Missing missing,
      Treatment recorded,
      Consumer<Row> examples) {
    fields.checkConversions(file);
    Optional<SplitKeys> keys =
        (options.hashes() || memory.isPresent()) && !isTestFileWithoutGroups(file)
            ? Optional.of(new SplitKeys(file, fields, options.splitBy()))
            : Optional.empty();
    if (!options.isolated()) {
      keys.ifPresent(SplitKeys::allowBlanks);
    }
    Optional<SourceColumn> sources =
        file.notes() == testNotes ? source.flatMap(column -> column.in(file)) : source;
    Rows rows = RawRows.read(file, fields, missing, keys, sources, examples);
    return review.clean(file, fields, rows, recorded, true);
  }

  private boolean isTestFileWithoutGroups(TableFile file) {
    return file.notes() == testNotes
        && options.splitBy().filter(name -> file.names().find(name).isEmpty()).isPresent();
  }

  /** Takes the test rows out; both parts keep the file's order. */
  private Parts split(TableSplit split, Cleaning cleaned) {
    Fields fields = cleaned.fields();
    Rows rows = split.keyed(cleaned);
    if (request.testFile().isPresent()) {
      review.ofColumns(fields, rows);
      return new Parts(rows, rows.only(new int[0]), Optional.empty());
    }
    HeldOut division = split.divide(rows, memory);
    review.ofSplit(fields, rows, division, split.times(rows));
    review.ofColumns(fields, rows);
    Rows plain =
        memory.isPresent()
            ? new Rows(rows.values(), rows.lines(), ImmutableLongArray.of())
                .withSparse(rows.sparse())
            : rows;
    return new Parts(plain.only(division.kept()), plain.only(division.held()), split.timeColumn());
  }

  private Table table(Schema schema, SchemaAnnotations annotations, Parts parts) {
    TableInputs inputs = Matching.table(schema, notes);
    notes.sourceInput().ifPresent(column -> checkOtherInputs(inputs, column));
    Rows test = parts.test();
    if (request.testFile().isPresent()) {
      try (TableFile file = open(request.testFile().get(), schema, annotations, testNotes)) {
        Fields fields = new Matching(file, schema, annotations).fields(true);
        fields.allowAnyWord(annotations.constantWords());
        test = read(file, fields, inputs.missing(), annotations.treatment(), _ -> {}).rows();
        TableReview.ofFixedRows(fields, test, testNotes, annotations.treatment());
        // To score all of a table's rows, it is named as its own test file
        if (!request.testFile().get().equals(request.file())) {
          review.ofTestFile(fields, parts.train(), test);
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
        new EncodedRows(
            parts.train(),
            schema,
            annotations,
            new TableFindings(notes, review.leaks(), review.keys(), parts.timeColumn())),
        new EncodedRows(test, schema, annotations, new TableFindings(testNotes)),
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
