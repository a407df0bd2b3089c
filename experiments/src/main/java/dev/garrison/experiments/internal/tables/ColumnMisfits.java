package dev.garrison.experiments.internal.tables;

import com.google.common.math.Stats;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;

/** Finds columns that parse, but probably mean something else than the schema's. */
final class ColumnMisfits {
  /** In deviations. At most 1% of any population lies so far from its mean (Chebyshev). */
  static final int FAR = 10;

  private static final double FAR_SHARE = 0.1;

  /** A little less than the factor between neighbouring metric units. */
  private static final int SHRUNK = 7;

  private ColumnMisfits() {}

  /** A sentence for each such column, by its name. */
  static Map<String, String> of(Schema schema, Fields fields, Rows rows, Notes notes) {
    List<Column> columns = new ArrayList<>(Matching.table(schema, notes).columns());
    if (schema.label() instanceof Label.Value) {
      columns.add(asColumn(schema.label()));
    }
    Map<String, String> found = new LinkedHashMap<>();
    for (int k = 0; k < columns.size(); k++) {
      Field field = fields.all().get(k);
      Optional<String> problem =
          columns.get(k) instanceof Column.Numeric numeric
              ? numbers(numeric, rows.present(k))
              : words(field, rows.present(k));
      problem.ifPresent(text -> found.put(field.name(), notes.about(field + ": " + text)));
    }
    return found;
  }

  static boolean hasScale(Column.Numeric column) {
    return !column.scaling().equals(Scaling.NONE) && !ConstantColumns.includes(column);
  }

  private static long far(double[] values, Scaling scaling) {
    return DoubleStream.of(values).filter(value -> Math.abs(scaling.apply(value)) > FAR).count();
  }

  static Column asColumn(Label label) {
    return label instanceof Label.Value value
        ? new Column.Numeric(label.name(), false, value.scaling(), value.scaling().mean())
        : new Column.Categorical(label.name(), ((Label.Classes) label).names());
  }

  /** A column of one category, such as the sample's own hospital, may well differ elsewhere. */
  private static Optional<String> words(Field field, double[] known) {
    List<String> categories = field.vocabulary().words();
    return known.length > 0
            || field.firstUnknown().isEmpty()
            || field.isComputed()
            || categories.size() < 2
        ? Optional.empty()
        : Optional.of(
            "has none of the schema's categories (%s), but cells like %s"
                .formatted(Notes.some(categories), field.firstUnknown()));
  }

  private static Optional<String> numbers(Column.Numeric column, double[] values) {
    Scaling scaling = column.scaling();
    if (values.length == 0 || !hasScale(column)) {
      return Optional.empty();
    }
    if (isIndicator(values, scaling)) {
      return Optional.empty();
    }
    Stats own = Stats.of(values);
    if (far(values, scaling) <= FAR_SHARE * values.length
        && !isShrunk(own.mean(), own.populationStandardDeviation(), scaling)) {
      return Optional.empty();
    }
    return Optional.of(farOff(own, scaling));
  }

  private static String farOff(Stats own, Scaling scaling) {
    return "is far off the schema's scale, with %s here and %s there"
        .formatted(
            moments(own.mean(), own.populationStandardDeviation()),
            moments(scaling.mean(), scaling.deviation()));
  }

  /** Zeros and ones have no unit, and what is rare elsewhere may be common at one site. */
  private static boolean isIndicator(double[] values, Scaling scaling) {
    return scaling.mean() >= 0
        && scaling.mean() <= 1
        && scaling.deviation() <= 1
        && DoubleStream.of(values).allMatch(value -> value == 0 || value == 1);
  }

  /** Values in too large a unit crowd near zero, which is seldom many deviations away. */
  static boolean isShrunk(double mean, double deviation, Scaling scaling) {
    return deviation > 0 && SHRUNK * deviation < scaling.deviation() && isNearZero(mean, scaling);
  }

  private static boolean isNearZero(double value, Scaling scaling) {
    return SHRUNK * Math.abs(value) < Math.abs(scaling.mean())
        && Math.abs(scaling.apply(value)) > 1;
  }

  static String moments(double mean, double deviation) {
    return Double.isFinite(mean) && Double.isFinite(deviation)
        ? Notes.rounded(mean) + " ± " + Notes.rounded(deviation)
        : "numbers too large to compute with";
  }
}
