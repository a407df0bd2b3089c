package dev.garrison.data.tables.reading;

import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Scaling;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Columns of numbers that never vary in training. Their weights learn nothing about other values,
 * so the model gets 0 for whatever they hold. They keep their place among the inputs, since
 * imported models and the callers of exports depend on it, and they are written so that every
 * release reads them alike.
 */
public final class ConstantColumns {
  /** Scales any real value to nothing, and still fits the floats of an export. */
  private static final double DEVIATION = 1e30;

  /** Relative differences up to this one come from rounding. */
  private static final double ROUNDING = 1e-13;

  private ConstantColumns() {}

  /** Whether a schema's column is left out for being constant. */
  public static boolean includes(Column column) {
    return column instanceof Column.Numeric numeric && numeric.scaling().deviation() == DEVIATION;
  }

  /** The scaling of a column that always had this value. */
  public static Scaling scaling(double value) {
    return new Scaling(value, DEVIATION);
  }

  /** Whether values differ by no more than rounding. */
  public static boolean areEqual(double... values) {
    return DoubleStream.of(values)
        .allMatch(
            value -> Math.abs(value - values[0]) <= Math.min(0.5, ROUNDING * Math.abs(value)));
  }

  /** Warns of those that vary in rows under a schema that was made of other rows. */
  public static void warnOfVarying(List<Column> columns, List<double[]> rows, Notes notes) {
    List<String> varying =
        IntStream.range(0, columns.size())
            .filter(k -> includes(columns.get(k)) && !areEqual(Fields.present(rows, k)))
            .mapToObj(k -> columns.get(k).name())
            .toList();
    if (!varying.isEmpty()) {
      notes.warn(
          "columns that the schema leaves out as constant vary here: %s; to learn from them, give them a mean and a deviation in the schema",
          Notes.some(varying));
    }
  }

  public static boolean hasScale(Column.Numeric column) {
    return !column.scaling().equals(Scaling.NONE) && !includes(column);
  }
}
