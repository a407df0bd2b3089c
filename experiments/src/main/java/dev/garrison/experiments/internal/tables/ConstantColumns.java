package dev.garrison.experiments.internal.tables;

import com.google.common.collect.ImmutableList;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Scaling;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Columns that never vary in training. Their weights learn nothing about other values, so the model
 * gets 0 for whatever they hold. They keep their place among the inputs, since imported models and
 * the callers of exports depend on it, and they are written so that every release reads them alike.
 */
public final class ConstantColumns {
  /** Scales any real value to nothing, and still fits the floats of an export. */
  private static final double DEVIATION = 1e30;

  /** Makes a category one that no cell has. */
  private static final String MARK = " (constant)";

  /** Relative differences up to this one come from rounding. */
  private static final double ROUNDING = 1e-13;

  private ConstantColumns() {}

  /** Whether a schema's column is left out for being constant. */
  public static boolean includes(Column column) {
    return column instanceof Column.Numeric numeric
        ? numeric.scaling().deviation() == DEVIATION
        : column instanceof Column.Categorical words && isMarked(words.categories());
  }

  static boolean isMarked(List<String> categories) {
    return categories.size() == 1 && categories.get(0).endsWith(MARK);
  }

  static boolean areEqual(double... values) {
    return DoubleStream.of(values)
        .allMatch(
            value -> Math.abs(value - values[0]) <= Math.min(0.5, ROUNDING * Math.abs(value)));
  }

  static Column of(Field field, double value) {
    return new Column.Numeric(
        field.name(), field.kind() == Kind.DATE, new Scaling(value, DEVIATION), value);
  }

  static Column of(Field field, String category) {
    return new Column.Categorical(field.name(), ImmutableList.of(category + MARK));
  }
}
