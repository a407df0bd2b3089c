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
import dev.garrison.experiments.schema.TableInputs.Missing;
import dev.garrison.experiments.schema.Treatment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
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

  /** The training file's rows, and what has seen them for their split. */
  private record Read(Cleaning cleaned, TableSplit split) {}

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
    review = new TableReview(request, options, new Questions(notes));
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
    overview.ifPresent(text -> calls.add(() -> LOG.info(notes.about(text))));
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
    Table table =
        request.schema().isPresent() ? imposed(annotations) : inferred(false, this::learnt);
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
    return inferred(true, read -> review.summary(read.cleaned(), minCount));
  }

  /** Finds the totals and the columns in passes of their own, and then reads the rows. */
  private <T> T inferred(boolean summarizes, Function<Read, T> finish) {
    Function<TableFile, Inference> start =
        file -> new Inference(file, request, options, summarizes);
    Set<Long> totals =
        review.totalLines(
            () -> open(Notes.unlogged(request.file())), start.andThen(Inference::fields), notes);
    Inference inference;
    Fields fields;
    try (TableFile file = open(notes).without(totals)) {
      inference = start.apply(file);
      fields = inference.fields();
    }
    review.ofKeys(inference.ignoredKeys(), false);
    try (TableFile file = open(notes).without(totals)) {
      source = summarizes ? source : SourceColumn.of(file, options, inference::hasStrayLabel);
      Read read = readTraining(file, fields, request.missing(), Treatment.NONE, _ -> {});
      review.ofLabel(read.cleaned(), inference);
      return finish.apply(read);
    }
  }

  private Read readTraining(
      TableFile file, Fields fields, Missing missing, Treatment recorded, Consumer<Row> examples) {
    notes.setSourceInput(source.flatMap(column -> column.inputIn(fields)).map(Field::name));
    TableSplit split = new TableSplit(request, options, file, fields);
    Cleaning cleaned = read(file, fields, missing, recorded, examples.andThen(split::add));
    file.warnOfUnusedValues();
    return new Read(cleaned.ofPlaceholders(missing, UnaryOperator.identity()), split);
  }

  private Table imposed(SchemaAnnotations given) {
    Schema schema = ImposedSchema.of(request, options, notes);
    TableInputs inputs = Matching.table(schema, notes);
    try (TableFile file = open(request.file(), schema, given, notes)) {
      source = SourceColumn.of(file, options, row -> false);
      SchemaAnnotations annotations = withSource(given);
      Fields fields = new Matching(file, schema, annotations).fields(true);
      ImposedSchema.checkColumns(request, file, fields);
      boolean searches =
          options.acts() && options.groupedBy().isEmpty() && request.testFile().isEmpty();
      KeySearch keys = KeySearch.beside(file, fields, searches, source);
      Read read = readTraining(file, fields, inputs.missing(), given.treatment(), keys::add);
      Rows rows = read.cleaned().rows();
      review.ofKeys(keys.keys(schema.label() instanceof Label.Classes), false);
      review.ofOutliers(fields, rows, false);
      misfits.add(schema, annotations, fields, rows, notes);
      ConstantColumns.warnOfVarying(inputs.columns(), rows.values(), notes);
      // These rows, or those of other sites, may have other words to learn from
      SchemaAnnotations recorded =
          annotations
              .withConstantWords(Set.of())
              .withTreatment(read.cleaned().treatment())
              .withFillsMerged(annotations.fillsMerged() || file.fillsMerged());
      return table(schema, recorded, read, split(read));
    }
  }

  private Table learnt(Read read) {
    Cleaning cleaned = read.cleaned().ofOutliers().withMarks();
    if (options.mapping().isPresent()) {
      String argument = ReaderArgument.of("mapping", options.mapping().get().toString());
      notes.info("to predict from a file like this one, give garrison predict --table " + argument);
    }
    Parts all = split(read);
    boolean drops = !options.isLossless() && !options.isolated() && source.isEmpty();
    Rows train = review.ofOutliers(cleaned.fields(), all.train(), drops);
    review.ofOutliers(cleaned.fields(), all.test(), false);
    SchemaFit fit = cleaned.fit(train, !request.format().literal());
    Schema schema = fit.schema();
    SchemaAnnotations annotations =
        withSource(fit.annotations().withTreatment(cleaned.treatment()));
    return table(schema, annotations, read, new Parts(train, all.test()));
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
      TableFile file, Fields fields, Missing missing, Treatment recorded, Consumer<Row> examples) {
    fields.checkConversions(file);
    boolean ofTests = file.notes() == testNotes;
    boolean lacksGroups =
        ofTests && options.splitBy().filter(name -> file.names().find(name).isEmpty()).isPresent();
    Optional<SplitKeys> keys =
        (options.hashes() || memory.isPresent()) && !lacksGroups
            ? Optional.of(new SplitKeys(file, fields, options.splitBy()))
            : Optional.empty();
    if (!options.isolated()) {
      keys.ifPresent(SplitKeys::allowBlanks);
    }
    Optional<SourceColumn> sources = ofTests ? source.flatMap(column -> column.in(file)) : source;
    Rows rows = new RawRows(file, fields, missing).all(keys, sources, examples);
    return review.clean(file, fields, rows, recorded, true);
  }

  /** Takes the test rows out; both parts keep the file's order. */
  private Parts split(Read read) {
    Fields fields = read.cleaned().fields();
    Rows rows = read.split().keyed(read.cleaned());
    HeldOut division = HeldOut.exactly(rows.size(), new BitSet());
    if (request.testFile().isEmpty()) {
      division = read.split().divide(rows, memory);
      review.ofSplit(fields, rows, division, read.split().times(rows));
    }
    review.ofColumns(fields, rows);
    Rows plain =
        memory.isPresent()
            ? new Rows(rows.values(), rows.lines(), ImmutableLongArray.of(), rows.sparse())
            : rows;
    return new Parts(plain.only(division.kept()), plain.only(division.held()));
  }

  private Table table(Schema schema, SchemaAnnotations annotations, Read read, Parts parts) {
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
      }
    }
    if (!atSite) {
      misfits.warnExceptOf(Set.of());
    }
    overview =
        Optional.of(
            "%d training and %d test rows; %d inputs from %d columns; label: column %s, %s"
                .formatted(
                    parts.train().size(),
                    test.size(),
                    inputs.width(),
                    inputs.columns().size(),
                    schema.label().name(),
                    describe(schema.label())));
    return new Table(
        schema,
        new EncodedRows(
            parts.train(), schema, annotations, review.findings(read.split().timeColumn())),
        new EncodedRows(test, schema, annotations, new TableFindings(testNotes)),
        ImmutableList.copyOf(Iterables.concat(notes.all(), testNotes.all())));
  }

  private void checkOtherInputs(TableInputs inputs, String source) {
    if (inputs.columns().stream()
        .allMatch(input -> input.name().equals(source) || input.width() == 0)) {
      throw notes.refusal(
          "column %s names the sources, and is the only input; add one by which they can be judged, or leave --source out",
          Escape.excerpt(source));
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
