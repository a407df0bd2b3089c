package dev.garrison.data.tables.inference;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Measures;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.RowEncoder;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.experiments.schema.TableLimits;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the kind of one shard's column, and counts its words or labels. One thread. */
final class ShardCells {
  /** The square of a larger number is not finite. */
  private static final double LARGEST = 1e154;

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
    this.label = label;
    this.missing = missing;
    survey = new ColumnSurvey(file, position, missing);
    if (!label && declared.isEmpty()) {
      // Measures and durations count as numbers, as they do in the pooled sample
      Measures.unitOrDays(survey.firstWords(), true)
          .ifPresent(survey.parser(Kind.NUMBER)::allowUnit);
    }
    file.sample().forEach(survey::add);
    kind = declared.orElse(survey.present() == 0 ? Kind.DROP : survey.kind());
    for (Row row : file.sample()) {
      // The pooled sample would be refused too, but without the file's name
      double value = kind == Kind.NUMBER ? Numbers.read(survey.cell(row)).any() : 0;
      if (Math.abs(value) > LARGEST && !missing.test(survey.cell(row))) {
        throw file.notes()
            .refusal("line " + row.line() + ": " + RowEncoder.tooLarge(survey.name(), value));
      }
    }
  }

  void add(Row row) {
    boolean counts =
        (label || kind == Kind.CATEGORY) && words.elementSet().size() <= TableLimits.CATEGORIES;
    if (counts && !missing.test(survey.cell(row)) && words.add(survey.cell(row), 1) == 0 && label) {
      survey.add(row);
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
        ? ColumnSummary.withheld(survey.name())
        : ColumnSummary.ofWords(
            survey.name(), words.size(), Maps.toMap(words.elementSet(), words::count));
  }
}
