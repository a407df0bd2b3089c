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
                ? scaling(value.scaling(), false)
                : String.join(", ", ((Label.Classes) label).names())));
    table.ignored().forEach(name -> lines.add(new ColumnLine(name, "left out", "", "")));
    return lines;
  }

  private static ColumnLine line(Column column) {
    String name = column.name();
    String width = Integer.toString(column.width());
    return switch (column) {
      case Column.SparseVector vector ->
          new ColumnLine(name, "vector", width, "of " + vector.size() + " elements");
      case Column.Text _ -> new ColumnLine(name, "text", width, "hashed words");
      case Column.Categorical words ->
          new ColumnLine(name, "category", width, String.join(", ", words.categories()));
      case Column.Numeric numeric when ConstantColumns.includes(numeric) ->
          new ColumnLine(name, "left out", width, "constant; the model always gets 0");
      case Column.Numeric numeric ->
          new ColumnLine(
              name,
              numeric.date() ? "date" : "number",
              width,
              scaling(numeric.scaling(), numeric.date()));
    };
  }

  private static String scaling(Scaling scaling, boolean date) {
    if (scaling.equals(Scaling.NONE)) {
      return "not scaled";
    }
    String deviation = rounded(scaling.deviation());
    return date && Math.abs(scaling.mean()) < CALENDAR
        ? "mean %s, deviation %s days"
            .formatted(LocalDate.ofEpochDay((long) Math.floor(scaling.mean())), deviation)
        : "mean %s, deviation %s".formatted(rounded(scaling.mean()), deviation);
  }

  private static String rounded(double value) {
    BigDecimal number = BigDecimal.valueOf(value).round(DIGITS).stripTrailingZeros();
    return Math.abs(number.scale()) < 10 ? number.toPlainString() : number.toString();
  }
}
