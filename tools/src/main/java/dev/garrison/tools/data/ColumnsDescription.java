package dev.garrison.tools.data;

import com.google.common.base.Strings;
import dev.garrison.core.internal.Escape;
import dev.garrison.experiments.internal.tables.ConstantColumns;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.TableInputs;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A table's schema as text for a terminal, a line per column. */
final class ColumnsDescription {
  private static final MathContext DIGITS = new MathContext(4);

  /** Days from 1970 that a hand-edited mean may be and still be shown as a date. */
  private static final double CALENDAR = 3e6;

  private ColumnsDescription() {}

  private record Line(String name, String kind, String inputs, String details) {}

  /**
   * @param width of the terminal in characters; longer lines are cut
   */
  static String of(TableInputs table, Label label, int width) {
    List<Line> lines = new ArrayList<>();
    lines.add(new Line("column", "kind", "inputs", "values"));
    table.columns().forEach(column -> lines.add(line(column)));
    lines.add(
        new Line(
            label.name(),
            "label",
            "",
            label instanceof Label.Value value
                ? scaling(value.scaling())
                : String.join(", ", ((Label.Classes) label).names())));
    table.ignored().forEach(name -> lines.add(new Line(name, "left out", "", "")));
    int room =
        Math.min(
            lines.stream().mapToInt(line -> line.name().length()).max().orElseThrow(), width / 3);
    return lines.stream()
        .map(
            line ->
                "%s  %-8s  %6s  %s"
                    .formatted(
                        Strings.padEnd(cut(line.name(), room), room, ' '),
                        line.kind(),
                        line.inputs(),
                        line.details()))
        .map(line -> cut(line.stripTrailing(), width) + "\n")
        .collect(Collectors.joining());
  }

  private static Line line(Column column) {
    if (ConstantColumns.includes(column)) {
      return new Line(column.name(), "left out", "1", "constant; the model always gets 0");
    } else if (column instanceof Column.Categorical words) {
      return new Line(
          column.name(),
          "category",
          Integer.toString(column.width()),
          String.join(", ", words.categories()));
    }
    Column.Numeric numeric = (Column.Numeric) column;
    Scaling scaling = numeric.scaling();
    boolean asDate =
        numeric.date() && !scaling.equals(Scaling.NONE) && Math.abs(scaling.mean()) < CALENDAR;
    return new Line(
        column.name(),
        numeric.date() ? "date" : "number",
        "1",
        asDate
            ? "mean %s, deviation %s days"
                .formatted(
                    LocalDate.ofEpochDay((long) Math.floor(scaling.mean())),
                    rounded(scaling.deviation()))
            : scaling(scaling));
  }

  private static String scaling(Scaling scaling) {
    return scaling.equals(Scaling.NONE)
        ? "not scaled"
        : "mean %s, deviation %s".formatted(rounded(scaling.mean()), rounded(scaling.deviation()));
  }

  private static String rounded(double value) {
    BigDecimal number = BigDecimal.valueOf(value).round(DIGITS).stripTrailingZeros();
    return Math.abs(number.scale()) < 10 ? number.toPlainString() : number.toString();
  }

  /** A user's text on one line of at most that many characters. */
  static String cut(String text, int room) {
    String line = Escape.oneLine(text);
    return line.length() > room ? line.substring(0, room - 1) + "~" : line;
  }
}
