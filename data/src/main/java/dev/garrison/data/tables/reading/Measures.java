package dev.garrison.data.tables.reading;

import dev.garrison.data.cells.DurationCell;
import dev.garrison.data.cells.DurationUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers that are followed by a unit of measurement, like {@code 36.8 kg}. */
public final class Measures {
  private static final Pattern MEASURE =
      Pattern.compile("([-+−]?[.,]?\\d[\\d.,'\\h]{0,40}+)([\\p{L}°][\\p{L}°/²³. ]{0,12}+[23]?)");

  /** The unit of cells like 13:45, whose value is their share of a day. */
  private static final String TIME_OF_DAY = "time of day";

  /** The unit of cells like 2024-01, 2024 Q1 or 2024 W05, whose value is in years. */
  private static final String PERIOD = "period of a year";

  private static final Pattern PERIODS =
      Pattern.compile(
          "(?i)([12]\\d{3})(?:[- ]?Q([1-4])|[-/ ]([a-z]{3,9}|0[1-9]|1[0-2])|[- ]?W([0-5]\\d))");

  private Measures() {}

  /** Returns whether a unit is one that {@link #readTime} reads. */
  static boolean isTime(String unit) {
    return unit.equals(TIME_OF_DAY) || unit.equals(PERIOD);
  }

  /** Reads a time of day or a period; else gives NaN. */
  static double readTime(String cell, String unit) {
    if (unit.equals(TIME_OF_DAY)) {
      return Dates.timeOfDay(cell);
    }
    Matcher period = PERIODS.matcher(cell);
    if (!period.matches()) {
      return Double.NaN;
    }
    if (period.group(4) != null) {
      return Integer.parseInt(period.group(1)) + (Integer.parseInt(period.group(4)) - 1) / 53.0;
    }
    int month =
        period.group(2) == null
            ? Dates.month(period.group(3))
            : 3 * Integer.parseInt(period.group(2)) - 2;
    return month == 0 ? Double.NaN : Integer.parseInt(period.group(1)) + (month - 1) / 12.0;
  }

  /** A cell's number and unit; invalid unless it has both. */
  static Readings read(String cell) {
    Matcher parts = MEASURE.matcher(cell);
    Readings number = parts.matches() ? Numbers.read(Words.tidy(parts.group(1))) : Readings.NONE;
    return number.isValid()
        ? new Readings(number.first(), number.second(), parts.group(2))
        : number;
  }

  /** The unit, if all of these cells have the same one. */
  public static Optional<String> commonUnit(List<String> cells) {
    List<String> units = cells.stream().map(cell -> read(cell).unit()).distinct().limit(2).toList();
    return units.stream().findFirst().filter(unit -> units.size() == 1 && !unit.isEmpty());
  }

  /** Whether most of these cells have some unit. */
  public static boolean prevail(List<String> cells) {
    return 2 * cells.stream().filter(cell -> read(cell).isValid()).count() > cells.size();
  }

  /**
   * Returns the unit that all cells have, which is the day for durations.
   *
   * @param times whether times of day and periods have one
   */
  public static Optional<String> unitOrDays(List<String> cells, boolean times) {
    if (DurationCell.areNoTimesOfDay(cells)) {
      return Optional.of(DurationUnit.DAYS.inSchema());
    }
    for (String unit : List.of(TIME_OF_DAY, PERIOD)) {
      // A few other cells are then refused, as any word among numbers is
      long others = cells.stream().filter(cell -> Double.isNaN(readTime(cell, unit))).count();
      if (times && 10 * others < cells.size()) {
        return Optional.of(unit);
      }
    }
    return commonUnit(cells);
  }

  /** Returns a column's different cells that are neither missing, nor plain numbers or dates. */
  public static List<String> wordsIn(List<Row> rows, int column, Predicate<String> missing) {
    return rows.stream()
        .map(row -> row.cell(column))
        .distinct()
        .filter(missing.negate())
        .filter(cell -> !Layout.isValue(cell))
        .toList();
  }
}
