package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableSet;
import java.util.regex.Pattern;

/**
 * Hides a cell's spelling from the schema. One row can make an exporting program write a whole
 * column in another way: 1 as 1.0, a date with 00:00:00, or a float32 with more digits. Immutable.
 */
public final class CanonicalCells {
  private static final ImmutableSet<String> NULLS = ImmutableSet.of("nan", "NaN", "NaT", "<NA>");
  private static final Pattern INFINITE = Pattern.compile("[-+]?(?i:inf|infinity)");
  private static final Pattern TIME = Pattern.compile("\\d?\\d:\\d\\d(:\\d\\d)?");
  private static final Pattern SPARE_TIME =
      Pattern.compile(
          "(?<= days) \\+?00:00:00(\\.0+)?$|(?<=:\\d\\d)\\.0+$|(?<=:\\d\\d\\.\\d{1,8})0+$");

  private final Convention decimal;
  private final Convention dates;

  public CanonicalCells(TableFormat format) {
    decimal = Convention.of(false, format.decimal(), format.dates());
    dates = Convention.of(true, format.decimal(), format.dates());
  }

  /** A row with only one cell's {@link #key}. */
  public Row keyOnly(Row row, int position) {
    Object[] values = new Object[row.width()];
    values[position] = key(row.cell(position));
    return new Row(row.line(), new StoredCells(values));
  }

  /** Equal for all spellings of one number, date or word. */
  String key(String cell) {
    // A class also matches with a final point
    String trimmed = CharMatcher.is('.').trimTrailingFrom(cell);
    String bare = new StoredCells(new Object[] {value(trimmed.isEmpty() ? cell : trimmed)}).get(0);
    Readings number = Numbers.read(bare);
    if (number.isValid()) {
      return rounded(either(decimal, number)) + number.unit();
    }
    Readings date = Dates.read(bare);
    return date.isValid() ? "day " + either(dates, date) : bare;
  }

  public Object value(String cell) {
    Readings readings = Numbers.read(cell);
    // In a column with one word, pandas writes points whatever decimal mark it was given
    double number = either(decimal, readings);
    if (!Double.isNaN(number) && readings.unit().isEmpty()) {
      return rounded(number);
    } else if (cell.equalsIgnoreCase("true") || cell.equalsIgnoreCase("false")) {
      return cell.equalsIgnoreCase("true") ? 1.0 : 0.0;
    } else if (INFINITE.matcher(cell).matches()) {
      return cell.startsWith("-") ? "-inf" : "inf";
    } else if (TIME.matcher(cell).matches()) {
      String padded = cell.charAt(1) == ':' ? "0" + cell : cell;
      return padded.length() == "00:00".length() ? padded + ":00" : padded;
    }
    return NULLS.contains(cell)
        ? ""
        : cell.indexOf(':') < 0 ? cell : SPARE_TIME.matcher(cell).replaceFirst("");
  }

  private static double either(Convention preferred, Readings readings) {
    return readings.isAmbiguous() ? preferred.pick(readings) : readings.any();
  }

  /** A fraction keeps the digits of a float32. A whole number may be a code, and keeps all. */
  public static double rounded(double number) {
    return (number == Math.rint(number)
            ? number
            : Double.parseDouble(Float.toString((float) number)))
        + 0.0;
  }
}
