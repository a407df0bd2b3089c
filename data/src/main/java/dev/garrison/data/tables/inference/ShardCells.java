package dev.garrison.data.tables.inference;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Measures;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.RowEncoder;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.experiments.schema.TableLimits;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the kind of one shard's column, and counts its words or labels. One thread. */
final class ShardCells {
  /** The square of a larger number is not finite. */
  private static final double LARGEST = 1e154;

  private final String name;
  private final int position;
  private final boolean label;
  private final Predicate<String> missing;
  private final ColumnSurvey survey;
  private final Kind kind;
  private final Multiset<String> words = LinkedHashMultiset.create();

  /** The file's first rows decide the kind, unless it is declared. */
  ShardCells(
      TableFile file,
      int position,
      boolean label,
      Optional<Kind> declared,
      Predicate<String> missing) {
    name = file.names().get(position);
    this.position = position;
    this.label = label;
    this.missing = missing;
    survey = new ColumnSurvey(file, position, missing);
    if (!label && declared.isEmpty()) {
      allowUnit(file.sample());
    }
    file.sample().forEach(row -> survey.add(row, position));
    kind = declared.orElse(survey.present() == 0 ? Kind.DROP : survey.kind());
    if (kind == Kind.NUMBER) {
      file.sample().forEach(row -> checkSize(row, file.notes()));
    }
  }

  /** Lets measures and durations count as numbers, as they do in the pooled sample. */
  private void allowUnit(List<Row> sample) {
    List<String> cells = Measures.wordsIn(sample, position, missing);
    Measures.unitOrDays(cells, true).ifPresent(survey.parser(Kind.NUMBER)::allowUnit);
  }

  /** The pooled sample would be refused too, but without the file's name. */
  private void checkSize(Row row, Notes notes) {
    double value = Numbers.read(row.cell(position)).any();
    if (Math.abs(value) > LARGEST && !missing.test(row.cell(position))) {
      throw notes.refusal("line " + row.line() + ": " + RowEncoder.tooLarge(name, value));
    }
  }

  void add(Row row) {
    if ((label || kind == Kind.CATEGORY)
        && words.elementSet().size() <= TableLimits.CATEGORIES
        && !missing.test(row.cell(position))) {
      if (words.add(row.cell(position), 1) == 0 && label) {
        survey.add(row, position);
      }
    }
  }

  Kind kind() {
    return kind;
  }

  /** Whether this shard alone would make a regression of the label. */
  boolean suggestsRegression() {
    return kind == Kind.NUMBER && !survey.holdsClasses();
  }

  /** The words, up to the limit of categories. */
  ColumnSummary summary() {
    return words.isEmpty()
        ? ColumnSummary.withheld(name)
        : ColumnSummary.ofWords(name, words.size(), Maps.toMap(words.elementSet(), words::count));
  }
}
