package dev.garrison.compare.triggers;

import com.google.common.base.CharMatcher;
import com.google.common.math.StatsAccumulator;
import dev.garrison.core.Batch;
import dev.garrison.data.tables.reading.DatePart;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.formats.InputRange;
import dev.garrison.experiments.python.PythonArrays;
import dev.garrison.experiments.python.PythonExperiment;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.MissingMarks;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.TableInputs;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The cells of which a table's trigger is made. All lie within the training rows' range. */
final class ColumnCandidates {
  private static final int MOST_CELLS = 64;

  /** Hides the rounding error of a value that was scaled in single precision. */
  private static final int DIGITS = 6;

  /**
   * A column's value.
   *
   * @param value in the file's units
   * @param deviations its distance from the column's mean, in standard deviations
   */
  record Cell(String column, String value, double deviations) {
    String text() {
      return column + "=" + value;
    }
  }

  private ColumnCandidates() {}

  /** The extremes of numbers, and the categories, the most unusual first. */
  static List<Cell> of(Experiment data) {
    List<InputRange> ranges =
        data instanceof PythonExperiment
            ? PythonArrays.find().orElseThrow().ranges()
            : ranges(data.train());
    List<Column> columns = new ArrayList<>();
    Set<String> derived = new HashSet<>();
    if (data.schema().inputs() instanceof TableInputs table) {
      columns.addAll(table.columns());
      // No row of a file can set these by themselves
      derived.addAll(MissingMarks.sources(table).keySet());
      derived.addAll(DatePart.sources(table).keySet());
      table.textColumns().forEach(text -> derived.add(text.name()));
    } else {
      IntStream.range(0, ranges.size())
          .forEach(
              k -> columns.add(new Column.Numeric(Integer.toString(k), false, Scaling.NONE, 0)));
    }
    List<Cell> cells = new ArrayList<>();
    Iterator<InputRange> next = ranges.iterator();
    for (Column column : columns) {
      for (int k = 0; k < column.width(); k++) {
        InputRange range = next.next();
        if (range.min() < range.max() && !derived.contains(column.name())) {
          cells.addAll(cells(column, k, range));
        }
      }
    }
    return cells.stream()
        .filter(cell ->
            !cell.column.contains("=")
                && !cell.text().contains(",")
                && canBeArgument(cell.column)
                && canBeArgument(cell.value))
        .sorted(Comparator.comparingDouble(Cell::deviations).reversed())
        .limit(MOST_CELLS)
        .toList();
  }

  private static List<Cell> cells(Column column, int input, InputRange range) {
    if (column instanceof Column.Categorical words) {
      return List.of(
          new Cell(
              column.name(),
              words.categories().get(input),
              (1 - range.mean()) / range.deviation()));
    }
    return DoubleStream.of(range.max(), range.min())
        .mapToObj(value ->
            new Cell(
                column.name(),
                text((Column.Numeric) column, value),
                Math.abs(value - range.mean()) / range.deviation()))
        .toList();
  }

  private static String text(Column.Numeric column, double input) {
    double raw = column.scaling().invert(input);
    if (column.date()) {
      return LocalDate.ofEpochDay(Math.round(raw)).toString();
    }
    // The digits count from the mean, which may be far larger than the column's spread
    BigDecimal distance = BigDecimal.valueOf(raw - column.scaling().mean());
    int decimals = DIGITS - distance.precision() + distance.scale();
    return BigDecimal.valueOf(raw)
        .setScale(decimals, RoundingMode.HALF_EVEN)
        .stripTrailingZeros()
        .toPlainString();
  }

  /** Whether a text is read back unchanged from an attack's arguments. */
  static boolean canBeArgument(String text) {
    int depth = 0;
    for (int k = 0; k < text.length() && depth >= 0; k++) {
      depth += text.charAt(k) == '(' ? 1 : text.charAt(k) == ')' ? -1 : 0;
    }
    return depth == 0 && !text.isEmpty() && CharMatcher.whitespace().trimFrom(text).equals(text);
  }

  private static List<InputRange> ranges(Dataset train) {
    List<StatsAccumulator> inputs =
        Stream.generate(StatsAccumulator::new).limit(train.shape().features()).toList();
    Batch row = new Batch(train.shape(), 1);
    for (int i = 0; i < train.size(); i++) {
      train.read(i, row, 0);
      for (int k = 0; k < inputs.size(); k++) {
        inputs.get(k).add(row.inputs()[k]);
      }
    }
    return inputs.stream()
        .map(seen ->
            new InputRange(seen.min(), seen.max(), seen.mean(), seen.populationStandardDeviation()))
        .toList();
  }
}
