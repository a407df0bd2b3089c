package dev.garrison.experiments.internal.tables;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.core.Seed;
import dev.garrison.experiments.internal.HeldOut;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Reads a table's files, and splits the rows for training and tests. Used once. */
final class TableLoader {
  private static final Logger LOG = LogManager.getLogger();

  private final TableRequest request;
  private final TableOptions options;
  private final Notes notes;

  /** The test rows are empty where they have their own file. */
  private record Parts(Rows train, Rows test) {}

  TableLoader(TableRequest request, TableOptions options) {
    this.options = options;
    this.request = request;
    notes = new Notes(request.file());
  }

  Table load() {
    Path path = request.file();
    if (Files.exists(path) && !Files.isRegularFile(path)) {
      throw notes.refusal("is a folder or a pipe; save the table as one file");
    }
    if (request.testFile().isPresent() && (options.split().isPresent() || options.hashes())) {
      throw notes.refusal("test-file has the test rows; leave split and split-by out");
    }
    return request.schema().isPresent() ? imposed() : learnt();
  }

  private Table imposed() {
    Schema schema = ImposedSchema.of(request, options, notes);
    try (TableFile file = Matching.open(request.file(), request.format(), schema, notes)) {
      Fields fields = new Matching(file, schema).fields(true);
      ImposedSchema.checkColumns(request, file, fields);
      return table(schema, split(read(file, fields, Matching.table(schema, notes).missing())));
    }
  }

  private Table learnt() {
    Fields fields;
    try (TableFile file = open()) {
      fields = new Inference(file, request, options).fields();
    }
    try (TableFile file = open()) {
      Rows rows = read(file, fields, request.missing());
      Parts parts = split(rows);
      return table(
          new SchemaFit(file, fields, request, parts.train().values(), rows.values()).schema(),
          parts);
    }
  }

  private TableFile open() {
    List<String> label =
        Stream.of(request.label())
            .filter(name -> request.format().literal() || !name.equals("last"))
            .toList();
    return TableFile.open(request.file(), request.format(), label, notes);
  }

  private Rows read(TableFile file, Fields fields, TableInputs.Missing missing) {
    return RawRows.read(
        file,
        fields,
        missing,
        options.hashes()
            ? Optional.of(new SplitKeys(file, fields, options.splitBy()))
            : Optional.empty());
  }

  /** Takes the test rows out; both parts keep the file's order. */
  private Parts split(Rows rows) {
    if (request.testFile().isPresent()) {
      return new Parts(rows, rows.only(new int[0]));
    }
    int size = rows.size();
    if (size < 2) {
      throw notes.refusal("has one row, at least 2 are needed: one is for tests; add some");
    }
    Seed seed = new Seed(request.dataSeed()).derive("test rows");
    HeldOut division =
        options.hashes()
            ? HeldOut.byKey(size, rows.keys()::get, request.testShare(), seed)
            : HeldOut.atRandom(size, request.testShare(), seed);
    int[] test = division.held();
    if (test.length == 0 || test.length == size) {
      throw notes.refusal(
          "the split by hash leaves no %s row, since there are too few different %s; choose another data-seed or test-share"
              .formatted(
                  test.length == 0 ? "test" : "training",
                  options.splitBy().isPresent() ? "groups" : "rows"));
    }
    return new Parts(rows.only(division.kept()), rows.only(test));
  }

  private Table table(Schema schema, Parts parts) {
    TableInputs inputs = Matching.table(schema, notes);
    Notes testNotes = new Notes(request.testFile().orElse(request.file()));
    Rows test = parts.test();
    if (request.testFile().isPresent()) {
      try (TableFile file =
          Matching.open(request.testFile().get(), request.format(), schema, testNotes)) {
        test = read(file, new Matching(file, schema).fields(true), inputs.missing());
      }
    }
    LOG.info(
        notes.about(
            "%d training and %d test rows; %d inputs from %d columns; label: column %s, %s"
                .formatted(
                    parts.train().size(),
                    test.size(),
                    inputs.width(),
                    inputs.columns().size(),
                    schema.label().name(),
                    describe(schema.label()))));
    return new Table(
        schema,
        new EncodedRows(parts.train(), schema, notes),
        new EncodedRows(test, schema, testNotes),
        ImmutableList.copyOf(Iterables.concat(notes.all(), testNotes.all())));
  }

  private static String describe(Label label) {
    if (label instanceof Label.Value value) {
      return "a real value, less %s over %s"
          .formatted(value.scaling().mean(), value.scaling().deviation());
    }
    return "classes " + Notes.some(((Label.Classes) label).names());
  }
}
