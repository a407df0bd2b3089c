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

  /**
   * Returns the unit that all cells have, which is the day for durations.
   *
   * @param times whether times of day and periods have one
   */
  public static Optional<String> unitOrDays(List<String> cells, boolean times) {
    if (DurationCell.areNoTimesOfDay(cells)) {
      return Optional.of(DurationUnit.DAYS.inSchema());
    }
    return TimeForm.of(cells).filter(_ -> times).map(form -> form.unit).or(() -> commonUnit(cells));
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
