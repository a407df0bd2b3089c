package dev.garrison.data.tables.reading;

import com.google.common.primitives.Ints;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A way to write a time that is no date, and that is read as a number. */
enum TimeForm {
  /** Like 13:45 or 1:45 PM. */
  TIME_OF_DAY("time of day", "shares of a day"),
  /** Like 47:05 or 1:23.4, as a stopwatch shows it. */
  CLOCK("time in minutes and seconds", "seconds"),
  /** Like 2024-01, Jan 2024, 1/24, 2024 Q1 or 2024 W05. */
  PERIOD("period of a year", "years");

  private static final Pattern MINUTES = Pattern.compile("(\\d{1,3}):([0-5]\\d(?:\\.\\d{1,9})?)");
  private static final Pattern YEAR_FIRST =
      Pattern.compile(
          "(?i)([12]\\d{3})(?:[- ]?(Q[1-4]|W[0-5]\\d|M\\d\\d?)|[-/ ]([a-z]{3,9}|\\d\\d))");
  private static final Pattern YEAR_LAST =
      Pattern.compile("(?i)(Q[1-4]|[a-z]{3,9}|\\d\\d?)[-/ ]([12]\\d{3}|\\d\\d)");

  /** Its name as a column's unit in a schema. */
  final String unit;

  /** What its values are, for a message. */
  final String values;

  TimeForm(String unit, String values) {
    this.unit = unit;
    this.values = values;
  }

  static Optional<TimeForm> named(String unit) {
    return Stream.of(values()).filter(form -> form.unit.equals(unit)).findFirst();
  }

  /** Returns the form of most of a column's different cells. A few others are then refused. */
  static Optional<TimeForm> of(List<String> cells) {
    return Stream.of(values())
        .min(Comparator.comparingLong(form -> form.misfits(cells)))
        .filter(form -> 10 * form.misfits(cells) < cells.size() && !mayBeDays(cells));
  }

  private long misfits(List<String> cells) {
    return cells.stream().filter(cell -> Double.isNaN(read(cell))).count();
  }

  /** 1/15 is a month only if some year can be no day, or if the months run within each year. */
  private static boolean mayBeDays(List<String> cells) {
    int[] years =
        cells.stream()
            .map(YEAR_LAST::matcher)
            .filter(Matcher::matches)
            .mapToInt(period -> Integer.parseInt(period.group(2)))
            .toArray();
    long changes = IntStream.range(1, years.length).filter(k -> years[k] != years[k - 1]).count();
    return 2 * changes > cells.size() && Ints.min(years) > 0 && Ints.max(years) <= 31;
  }

  /** Returns NaN for a cell of another form. */
  double read(String cell) {
    return switch (this) {
      case TIME_OF_DAY -> Dates.timeOfDay(cell);
      case CLOCK -> {
        Matcher time = MINUTES.matcher(cell);
        yield time.matches()
            ? 60 * Integer.parseInt(time.group(1)) + Double.parseDouble(time.group(2))
            : Double.NaN;
      }
      case PERIOD -> {
        Matcher first = YEAR_FIRST.matcher(cell);
        Matcher last = YEAR_LAST.matcher(cell);
        if (first.matches()) {
          yield years(first.group(1), Objects.requireNonNullElse(first.group(2), first.group(3)));
        }
        yield last.matches() ? years(last.group(2), last.group(1)) : Double.NaN;
      }
    };
  }

  private static double years(String year, String part) {
    if (part.matches("[Ww]\\d+")) {
      return Dates.year(year) + (Integer.parseInt(part.substring(1)) - 1) / 53.0;
    }
    int month =
        part.matches("[Qq]\\d")
            ? 3 * (part.charAt(1) - '0') - 2
            : Dates.month(part.replaceFirst("^[Mm](?=\\d)", ""));
    return month < 1 || month > 12 ? Double.NaN : Dates.year(year) + (month - 1) / 12.0;
  }

  /** Returns whether the century of a period is a guess. */
  static boolean hasShortYear(String cell) {
    Matcher period = YEAR_LAST.matcher(cell);
    return period.matches() && period.group(2).length() == 2;
  }
}
