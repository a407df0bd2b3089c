package dev.garrison.experiments.internal.tables;

import com.google.common.primitives.Ints;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Names the columns that alone nearly determine the label. */
final class Leaks {
  private static final int LEAST_ROWS = 50;
  private static final int MOST_ROWS = 10_000;
  private static final int MOST_CELLS = 500_000;
  private static final int NAMED = 5;

  /** For two equal classes, about 98 and 96 of 100 labels. A good measurement can come close. */
  private static final double BY_NUMBERS = 0.93;

  private static final double BY_CATEGORIES = 0.85;

  /** An honest measurement often explains most of a real label, as a weight does a price. */
  private static final double OF_REAL_LABELS = 0.98;

  private Leaks() {}

  /** Skips a key, which has its own warning, and a table's only input. */
  static void check(Fields fields, Rows rows, Notes notes) {
    List<Field> inputs = fields.inputs();
    if (rows.size() < LEAST_ROWS
        || inputs.stream().filter(field -> !field.isComputed()).count() < 2) {
      return;
    }
    List<double[]> values = rows.values();
    boolean classes = fields.label().kind() == Kind.CATEGORY;
    Dependence label =
        new Dependence(
            rows.size(),
            row -> values.get(row)[inputs.size()],
            classes,
            Ints.constrainToRange(MOST_CELLS / inputs.size(), LEAST_ROWS, MOST_ROWS));
    IntStream.range(0, inputs.size())
        .filter(k -> !inputs.get(k).isComputed() && !notes.findings().isKey(inputs.get(k).name()))
        .filter(k -> determines(inputs.get(k), row -> values.get(row)[k], label, classes))
        .limit(NAMED)
        .mapToObj(inputs::get)
        .forEach(
            field ->
                notes.doubt(
                    "%s alone nearly gives the label, so the scores may be too good; if it is known only with the outcome, leave it out %s"
                        .formatted(
                            field,
                            field.learns()
                                ? "with " + field.argument(Kind.DROP)
                                : "of the schema")));
  }

  private static boolean determines(
      Field field, IntToDoubleFunction column, Dependence label, boolean classes) {
    double byCategories = classes ? BY_CATEGORIES : OF_REAL_LABELS;
    if (field.gaps().isPresent()
        && label.onCategories(row -> Double.isNaN(column.applyAsDouble(row)) ? 1 : 0)
            >= byCategories) {
      return true;
    }
    return field.kind() == Kind.CATEGORY
        ? label.onCategories(column) >= byCategories
        : label.onNumbers(column) >= (classes ? BY_NUMBERS : OF_REAL_LABELS);
  }
}
