package dev.garrison.data.tables;

import dev.garrison.data.tables.reading.ConstantColumns;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.TableInputs;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/**
 * What becomes of a column, in words.
 *
 * @param name of the column
 * @param kind such as number, label or left out
 * @param inputs how many it gives; empty for none
 * @param details its scaling or its categories
 */
public record ColumnLine(String name, String kind, String inputs, String details) {
  private static final MathContext DIGITS = new MathContext(4);

  /** Days from 1970 that a hand-edited mean may be and still be shown as a date. */
  private static final double CALENDAR = 3e6;

  /** The inputs, the label, and the columns that are left out. */
  public static List<ColumnLine> of(TableInputs table, Label label) {
    List<ColumnLine> lines = new ArrayList<>();
    table.columns().forEach(column -> lines.add(line(column)));
    lines.add(
        new ColumnLine(
            label.name(),
            "label",
            "",
            label instanceof Label.Value value
                ? scaling(value.scaling())
                : String.join(", ", ((Label.Classes) label).names())));
    table.ignored().forEach(name -> lines.add(new ColumnLine(name, "left out", "", "")));
    return lines;
  }

  private static ColumnLine line(Column column) {
    String name = column.name();
    String width = Integer.toString(column.width());
    if (ConstantColumns.includes(column)) {
      return new ColumnLine(name, "left out", width, "constant; the model always gets 0");
    } else if (column instanceof Column.SparseVector vector) {
      return new ColumnLine(name, "vector", width, "of " + vector.size() + " elements");
    } else if (column instanceof Column.Text) {
      return new ColumnLine(name, "text", width, "hashed words");
    } else if (column instanceof Column.Categorical words) {
      return new ColumnLine(name, "category", width, String.join(", ", words.categories()));
    }
    Column.Numeric numeric = (Column.Numeric) column;
    Scaling scaling = numeric.scaling();
    boolean asDate =
        numeric.date() && !scaling.equals(Scaling.NONE) && Math.abs(scaling.mean()) < CALENDAR;
    return new ColumnLine(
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
}
