package dev.garrison.experiments.internal.tables;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Ints;
import dev.garrison.core.Seed;
import dev.garrison.experiments.internal.Draws;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Reads a table's files, and splits the rows for training and tests. Used once. */
final class TableLoader {
  private static final Logger LOG = LogManager.getLogger();

  private final TableRequest request;
  private final Notes notes;

  /** The test rows are empty where they have their own file. */
  private record Parts(List<double[]> train, List<double[]> test) {}

  TableLoader(TableRequest request) {
    this.request = request;
    notes = new Notes(request.file());
  }

  Table load() {
    Path path = request.file();
    if (Files.exists(path) && !Files.isRegularFile(path)) {
      throw notes.refusal("is a folder or a pipe; save the table as one file");
    }
    return request.schema().isPresent() ? imposed() : learnt();
  }

  private Table imposed() {
    Schema schema = ImposedSchema.of(request, notes);
    try (TableFile file = Matching.open(request.file(), request.format(), schema, notes)) {
      Fields fields = new Matching(file, schema).fields(true);
      ImposedSchema.checkColumns(request, file, fields);
      return table(
          schema, split(RawRows.read(file, fields, Matching.table(schema, notes).missing())));
    }
  }

  private Table learnt() {
    Fields fields;
    try (TableFile file = open()) {
      fields = new Inference(file, request).fields();
    }
    try (TableFile file = open()) {
      List<double[]> rows = RawRows.read(file, fields, request.missing());
      Parts parts = split(rows);
      return table(new SchemaFit(file, fields, request, parts.train(), rows).schema(), parts);
    }
  }

  private TableFile open() {
    List<String> label =
        Stream.of(request.label())
            .filter(name -> request.format().literal() || !name.equals("last"))
            .toList();
    return TableFile.open(request.file(), request.format(), label, notes);
  }

  /** Takes test rows out at random; both parts keep the file's order. */
  private Parts split(List<double[]> rows) {
    if (request.testFile().isPresent()) {
      return new Parts(rows, List.of());
    }
    int size = rows.size();
    if (size < 2) {
      throw notes.refusal("has one row, at least 2 are needed: one is for tests; add some");
    }
    int[] order = IntStream.range(0, size).toArray();
    Draws.shuffle(order, new Seed(request.dataSeed()).derive("test rows").random());
    int cut = Ints.constrainToRange((int) Math.round(request.testShare() * size), 1, size - 1);
    return new Parts(pick(rows, order, cut, size), pick(rows, order, 0, cut));
  }

  private static List<double[]> pick(List<double[]> rows, int[] order, int from, int to) {
    Arrays.sort(order, from, to);
    return Arrays.stream(order, from, to).mapToObj(rows::get).toList();
  }

  private Table table(Schema schema, Parts parts) {
    TableInputs inputs = Matching.table(schema, notes);
    Notes testNotes = new Notes(request.testFile().orElse(request.file()));
    List<double[]> test = parts.test();
    if (request.testFile().isPresent()) {
      try (TableFile file =
          Matching.open(request.testFile().get(), request.format(), schema, testNotes)) {
        test = RawRows.read(file, new Matching(file, schema).fields(true), inputs.missing());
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
