package dev.garrison.experiments.internal.leaks;

import com.google.common.primitives.Ints;
import dev.garrison.experiments.internal.notes.Harm;
import dev.garrison.experiments.internal.notes.TableNote;
import java.util.List;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Names the columns that alone nearly determine the label. */
final class LabelLeaks {
  private static final int LEAST_ROWS = 50;
  private static final int MOST_ROWS = 10_000;
  private static final int MOST_CELLS = 500_000;

  /** For two equal classes, about 98 and 96 of 100 labels. A good measurement can come close. */
  private static final double BY_NUMBERS = 0.93;

  private static final double BY_CATEGORIES = 0.85;

  /** An honest measurement often explains most of a real label, as a weight does a price. */
  private static final double OF_REAL_LABELS = 0.98;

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
    return table.inputs().stream()
        .filter(column -> !skipped.contains(column.name()) && determines(table, column, label))
        .map(
            column ->
                TableNote.ofColumn(
                    Harm.INFLATED_SCORES,
                    column.name(),
                    "%s alone nearly gives the label, so the scores may be too good; if it is known only with the outcome, leave it out %s",
                    column,
                    column.origin() == RawColumn.Origin.SCHEMA
                        ? "of the schema"
                        : column.listedIn("drop").within("with %s")))
        .toList();
  }

  private static boolean determines(RawTable table, RawColumn column, Dependence label) {
    boolean classes = table.label().isCategory();
    double byCategories = classes ? BY_CATEGORIES : OF_REAL_LABELS;
    IntToDoubleFunction values = row -> table.value(row, column);
    if (IntStream.range(0, table.size()).mapToDouble(values).anyMatch(Double::isNaN)
        && label.onCategories(row -> Double.isNaN(values.applyAsDouble(row)) ? 1 : 0)
            >= byCategories) {
      return true;
    }
    return column.isCategory()
        ? label.onCategories(values) >= byCategories
        : label.onNumbers(values) >= (classes ? BY_NUMBERS : OF_REAL_LABELS);
  }
}
