package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import java.time.LocalDate;
import java.time.Month;
import java.time.Year;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads dates, with or without a time, as days since 1970-01-01. A time without a zone is UTC. */
public final class Dates {
  private static final int SHORTEST = 6;
  private static final int LONGEST = 48;
  private static final double SECONDS_A_DAY = 86_400;

  /** Two-digit years from here on are 19xx, as in POSIX. */
  private static final int PIVOT = 69;

  private static final String PART = "(\\d{1,4}+|[a-z]{3,9}+)";
  private static final Pattern DATE =
      Pattern.compile(
          "(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*+,? )?"
              + PART
              + "(?:st|nd|rd|th)?(\\. |[-/. ])"
              + PART
              + "(?:st|nd|rd|th)?([.,] |[-/. ])(\\d{1,4}+)");
  private static final Pattern COMPACT = Pattern.compile("(\\d{4})(\\d\\d)(\\d\\d)");

  /** Year, month and day as Chinese, Japanese and Korean write them. */
  private static final Pattern EAST_ASIAN =
      Pattern.compile("^(\\d{4})[年년] ?(\\d\\d?)[月월] ?(\\d\\d?)[日일] ?");

  private static final Pattern TIME =
      Pattern.compile(
          "(?:t|,? +)([01]?\\d|2[0-3]):([0-5]\\d)(?::([0-5]\\d(?:\\.\\d+)?))?\\h?([ap]m)? ?(z|utc|gmt)?(?:([-+])([01]\\d):?([0-5]\\d)?)?");

  /** A month, week or quarter, like 2024-01 or 2024Q1. */
  private static final Pattern PERIOD =
      Pattern.compile("((?:19|20)\\d\\d)(?:[-/]|[- ]?[MQW])(\\d\\d?)");

  private Dates() {}

  /** A cell with the day first, and with the month first. */
  public static Readings read(String cell) {
    if (cell.length() < SHORTEST
        || cell.length() > LONGEST
        || CharMatcher.inRange('0', '9').matchesNoneOf(cell)) {
      return Readings.NONE;
    }
    Matcher eastAsian = EAST_ASIAN.matcher(cell);
    String written = eastAsian.lookingAt() ? eastAsian.replaceFirst("$1-$2-$3 ").strip() : cell;
    String text = written.toLowerCase(Locale.ROOT);
    Matcher date = DATE.matcher(text);
    if (!date.lookingAt()) {
      Matcher compact = COMPACT.matcher(text);
      return compact.matches()
          ? Readings.of(days(compact.group(1), compact.group(2), compact.group(3)))
          : Readings.NONE;
    }
    double time = date.end() == text.length() ? 0 : time(text.substring(date.end()));
    String a = date.group(1);
    String b = date.group(3);
    String c = date.group(5);
    String mark = date.group(2);
    if (isWord(a)) {
      return Readings.of(days(c, a, b) + time);
    } else if (!isWord(b) && (mark.equals(" ") || !mark.equals(date.group(4)))) {
      return Readings.NONE;
    } else if (a.length() == 4) {
      return Readings.of(days(a, b, c) + time);
    } else if (isWord(b)) {
      return Readings.of(days(c, b, a) + time);
    } else if (c.length() == 2 && !mark.equals("/") && a.length() + b.length() < 4) {
      // 1.2.10 is a version
      return Readings.NONE;
    }
    return new Readings(days(c, b, a) + time, days(c, a, b) + time, "");
  }

  /** A time's offset or zone as it is written, or "" for none; empty if the cell has no time. */
  static Optional<String> zone(String cell) {
    if (cell.indexOf(':') < 0) {
      return Optional.empty();
    }
    String text = cell.toLowerCase(Locale.ROOT);
    Matcher time = TIME.matcher(text);
    return time.find()
        ? Optional.of(
            time.group(6) != null
                ? text.substring(time.start(6))
                : Strings.nullToEmpty(time.group(5)))
        : Optional.empty();
  }

  /** Whether the century of a valid date is a guess. */
  static boolean hasShortYear(String cell) {
    Matcher date = DATE.matcher(cell.toLowerCase(Locale.ROOT));
    return date.lookingAt()
        && date.group(5).length() == 2
        && (isWord(date.group(1)) || date.group(1).length() < 4);
  }

  private static boolean isWord(String part) {
    return Character.isLetter(part.charAt(0));
  }

  private static double days(String year, String month, String day) {
    if (year.length() % 2 != 0 || day.length() > 2) {
      return Double.NaN;
    }
    int y = year(year);
    int m = month(month);
    int d = Integer.parseInt(day);
    boolean exists = m >= 1 && m <= 12 && d >= 1 && d <= Month.of(m).length(Year.isLeap(y));
    return exists ? (double) LocalDate.of(y, m, d).toEpochDay() : Double.NaN;
  }

  /** Reads a year of two or four digits. */
  static int year(String digits) {
    int written = Integer.parseInt(digits);
    return digits.length() == 4 ? written : written + (written < PIVOT ? 2000 : 1900);
  }

  /** 0 if it is none. */
  static int month(String part) {
    if (!isWord(part)) {
      return part.length() > 2 ? 0 : Integer.parseInt(part);
    }
    String name = part.toUpperCase(Locale.ROOT);
    return Stream.of(Month.values())
        .filter(month -> month.name().startsWith(name))
        .mapToInt(Month::getValue)
        .findFirst()
        .orElse(0);
  }

  /** Reads a time like 13:45 or 1:45 PM as a share of a day; else gives NaN. */
  static double timeOfDay(String cell) {
    return cell.matches("24:00(:00)?") ? 1 : time(" " + cell.toLowerCase(Locale.ROOT));
  }

  /** As a share of a day. */
  private static double time(String text) {
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      return Double.NaN;
    }
    double hours =
        time.group(4) == null
            ? part(time, 1)
            : part(time, 1) % 12 + (time.group(4).equals("pm") ? 12 : 0);
    double offset = (part(time, 7) * 60 + part(time, 8)) * ("-".equals(time.group(6)) ? -1 : 1);
    return ((hours * 60 + part(time, 2) - offset) * 60 + part(time, 3)) / SECONDS_A_DAY;
  }

  private static double part(Matcher time, int group) {
    return time.group(group) == null ? 0 : Double.parseDouble(time.group(group));
  }

  /** Reads a number, or a period like 2024-01 as 202401. */
  public static Readings numberOrPeriod(String cell) {
    Matcher period = PERIOD.matcher(cell);
    return period.matches()
        ? Readings.of(100 * Integer.parseInt(period.group(1)) + Integer.parseInt(period.group(2)))
        : Numbers.read(cell);
  }
}
