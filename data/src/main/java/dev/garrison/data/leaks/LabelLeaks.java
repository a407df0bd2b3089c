package dev.garrison.data.leaks;

import com.google.common.primitives.Ints;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.statistics.Dependence;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Names the columns that alone nearly determine the label, or a part of it. */
final class LabelLeaks {
  private static final int LEAST_ROWS = 50;
  private static final int MOST_ROWS = 10_000;
  private static final int MOST_CELLS = 500_000;

  /** For two equal classes, about 98 and 96 of 100 labels. A good measurement can come close. */
  private static final double BY_NUMBERS = 0.93;

  private static final double BY_CATEGORIES = 0.85;

  /** An honest measurement often explains most of a real label, as a weight does a price. */
  private static final double OF_REAL_LABELS = 0.98;

  /** A column that is known in fewer of the rows hardly changes a score. */
  private static final double MIN_KNOWN_SHARE = 0.05;

  private LabelLeaks() {}

  /** Skips the columns that have their own warning, and a table's only input. */
  static List<TableNote> warnings(RawTable table, Set<String> skipped) {
    if (table.size() < LEAST_ROWS || table.inputs().size() < 2) {
      return List.of();
    }
    Dependence label =
        new Dependence(
            table.size(),
            row -> table.value(row, table.label()),
            table.label().isCategory(),
            Ints.constrainToRange(MOST_CELLS / table.inputs().size(), LEAST_ROWS, MOST_ROWS));

    int[] rows = label.rows();
    double[] labels = table.values(table.label(), rows);
    LabelParts parts = new LabelParts(table.label(), labels);
    List<TableNote> warnings = new ArrayList<>();
    for (RawColumn column : table.inputs()) {
      if (skipped.contains(column.name())) {
        continue;
      }
      // Equal texts rightly have equal labels, so these values only say whether there is one
      IntToDoubleFunction values =
          column.field().kind() == Kind.TEXT
              ? row -> Double.isNaN(table.value(row, column)) ? Double.NaN : 0
              : row -> table.value(row, column);
      double[] cells =
          IntStream.of(rows)
              .mapToDouble(values)
              .map(value -> column.isPlaceholder(value) ? Double.NaN : value)
              .toArray();
      if (determines(table, column, label, values) || gapsDetermine(table, label, values)) {
        warnings.add(warning(column, "the label"));
      } else if (wordsDetermine(table, column, rows)) {
        boolean hasGaps = DoubleStream.of(cells).anyMatch(Double::isNaN);
        warnings.add(warning(column, hasGaps ? "the label wherever it is known" : "the label"));
      } else if (knownCellsDetermine(table, column, labels, cells)) {
        warnings.add(warning(column, "the label wherever it is known"));
      } else {
        parts.givenBy(column, cells).ifPresent(part -> warnings.add(warning(column, part)));
      }
    }
    return warnings;
  }

  private static TableNote warning(RawColumn column, String revealed) {
    Field field = column.field();
    return field.note(
        Harm.INFLATED_SCORES,
        "%s alone nearly gives %s, so the scores may be too good; keep it if its values are known when you predict, or else leave it out %s",
        revealed,
        field.learns() ? field.argument(Kind.DROP).within("with %s") : "of the schema");
  }

  private static boolean determines(
      RawTable table, RawColumn column, Dependence label, IntToDoubleFunction values) {
    return column.isCategory()
        ? label.onCategories(values) >= threshold(table, BY_CATEGORIES)
        : label.onNumbers(values) >= threshold(table, BY_NUMBERS);
  }

  /** Judges a text by a model's answers from its words, as if these were a column. */
  private static boolean wordsDetermine(RawTable table, RawColumn column, int[] rows) {
    if (column.texts().isEmpty()) {
      return false;
    }
    List<TextProbe.Answer> answers = TextProbe.answers(table, column, rows);
    int count = answers.size();
    if (count < LEAST_ROWS) {
      return false;
    }
    boolean classes = table.label().isCategory();
    Dependence label = new Dependence(count, k -> answers.get(k).label(), classes, count);
    IntToDoubleFunction predicted = k -> answers.get(k).predicted();
    return classes
        ? label.onCategories(predicted) >= BY_CATEGORIES
        : label.onNumbers(predicted) >= OF_REAL_LABELS;
  }

  private static boolean gapsDetermine(
      RawTable table, Dependence label, IntToDoubleFunction values) {
    return IntStream.range(0, table.size()).mapToDouble(values).anyMatch(Double::isNaN)
        && label.onCategories(row -> Double.isNaN(values.applyAsDouble(row)) ? 1 : 0)
            >= threshold(table, BY_CATEGORIES);
  }

  private static boolean knownCellsDetermine(
      RawTable table, RawColumn column, double[] labels, double[] cells) {
    int[] known = IntStream.range(0, cells.length).filter(k -> !Double.isNaN(cells[k])).toArray();
    if (known.length == cells.length
        || known.length < Math.max(LEAST_ROWS, MIN_KNOWN_SHARE * cells.length)) {
      return false;
    }
    Dependence label =
        Dependence.of(
            IntStream.of(known).mapToDouble(k -> labels[k]).toArray(), table.label().isCategory());
    return determines(table, column, label, k -> cells[known[k]]);
  }

  private static double threshold(RawTable table, double ofClasses) {
    return table.label().isCategory() ? ofClasses : OF_REAL_LABELS;
  }
}
