package dev.garrison.data.tables;

import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.data.leaks.LeakReview;
import dev.garrison.data.leaks.RawColumn;
import dev.garrison.data.leaks.RawTable;
import dev.garrison.data.leaks.TestSplit;
import dev.garrison.data.leaks.TimeColumn;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.experiments.schema.Treatment;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Hands a table's rows to its {@link LeakReview}, and logs what that finds. */
record TableReview(TableOptions options, Fields fields, Optional<Inference> guesses, Notes notes) {
  /** Comes before {@link #ofColumns}. */
  void ofSplit(Rows rows, HeldOut division, List<TimeColumn> times) {
    TestSplit split =
        new TestSplit(
            division,
            options.split().map(Treatment.Method::argument),
            options.splitBy(),
            rows.keys());
    review().checkSplit(raw(rows), split, times, notes.findings().key().isPresent());
    tell();
  }

  void ofColumns(Rows rows) {
    Set<String> keys = new HashSet<>();
    notes.findings().key().ifPresent(key -> keys.add(key.column()));
    options.splitBy().ifPresent(keys::add);
    RawTable table = raw(rows);
    review().checkColumns(table, keys);
    ImmutableLongArray groups =
        options.groupedBy().isPresent() ? rows.keys() : ImmutableLongArray.of();
    review().checkItems(table, groups, rows.sources());
    tell();
  }

  /** Asks for the task if a label of numbers may hold codes, and warns if it may hold classes. */
  void ofLabel(Rows rows, TableRequest request) {
    Field label = fields.label();
    Optional<ColumnSurvey> survey = guesses.flatMap(all -> all.guessed(label.position()));
    if (label.kind() != Kind.NUMBER || request.classes().isPresent() || survey.isEmpty()) {
      return;
    }
    double[] values = rows.present(fields.inputs().size());
    long different = DoubleStream.of(values).distinct().count();
    boolean recur =
        2 * different <= values.length
            && DoubleStream.of(values).allMatch(value -> value == Math.rint(value));
    boolean codes =
        recur
            && (survey.get().holdsNumericCodes()
                || TableFindings.isNamedAsCode(label.name())
                || LeakReview.labelActsAsCodes(raw(rows)));
    if (codes && options.acts()) {
      throw notes.refusal(
          "%s: its %d different numbers look like codes; say task:classification if they are classes, or task:regression if they are amounts"
              .formatted(label, different));
    } else if (recur || survey.get().holdsNumericCodes() || survey.get().holdsLiteralWords()) {
      notes.warn(
          "%s: its %d different values are read as quantities, so this is a regression; if they are classes, say task:classification, and otherwise task:regression"
              .formatted(label, different));
    }
  }

  void ofTestFile(Rows train, Rows test) {
    review().checkTestFile(raw(train), test.values());
    tell();
  }

  private LeakReview review() {
    return notes.findings().review();
  }

  private void tell() {
    review().doubts().forEach(notes::doubt);
    review().warnings().forEach(notes::add);
  }

  RawTable raw(Rows rows) {
    int inputs = fields.inputs().size();
    return new RawTable(
        rows.values(),
        rows.lines(),
        fields.ownInputs(notes.findings()).mapToObj(k -> column(k, rows)).toList(),
        column(inputs, rows));
  }

  private RawColumn column(int index, Rows rows) {
    Field field = fields.all().get(index);
    return new RawColumn(
        field.name(),
        index,
        RawColumn.Type.valueOf(field.kind().name()),
        field.vocabulary().words(),
        !field.learns()
            ? RawColumn.Origin.SCHEMA
            : guesses.flatMap(all -> all.guessed(field.position())).isPresent()
                ? RawColumn.Origin.GUESS
                : RawColumn.Origin.ARGUMENT,
        TableFindings.isNamedAsCode(field.name()),
        placeholders(field),
        field.kind() == Kind.TEXT ? texts(field, rows) : List.of());
  }

  private List<SparseCell> texts(Field field, Rows rows) {
    int position =
        fields.all().stream().filter(other -> other.kind() == Kind.TEXT).toList().indexOf(field);
    return Lists.transform(rows.sparse(), cells -> cells.get(position));
  }

  private Set<Double> placeholders(Field field) {
    List<String> words = field.vocabulary().words();
    return field.kind() == Kind.CATEGORY
        ? IntStream.range(0, words.size())
            .filter(k -> MissingValues.amongNumbers(words.get(k)))
            .asDoubleStream()
            .boxed()
            .collect(Collectors.toSet())
        : notes.findings().placeholders(field.name());
  }
}
