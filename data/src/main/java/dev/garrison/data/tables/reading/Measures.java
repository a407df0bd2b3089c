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
  public static final String TIME_OF_DAY = "time of day";

  private Measures() {}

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

  /** Returns the unit that all cells have, which is the day for durations. */
  public static Optional<String> unitOrDays(List<String> cells) {
    if (DurationCell.areNoTimesOfDay(cells)) {
      return Optional.of(DurationUnit.DAYS.inSchema());
    }
    return areTimesOfDay(cells) ? Optional.of(TIME_OF_DAY) : commonUnit(cells);
  }

  /** Tolerates a few other cells, which are then refused as any word among numbers is. */
  private static boolean areTimesOfDay(List<String> cells) {
    return !cells.isEmpty()
        && 10 * cells.stream().filter(cell -> Double.isNaN(Dates.timeOfDay(cell))).count()
            <= cells.size();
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
