package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads numbers as programs, spreadsheets and accountants write them. */
public final class Numbers {
  private static final int LONGEST = 64;
  private static final String UNIT =
      "(?:[A-Z]{0,2}\\p{Sc}|USD|EUR|GBP|CHF|JPY|CNY|INR|CAD|AUD|SEK|NOK|DKK|PLN|BRL|Rs\\.?|kr\\.?|zł|%)";

  /** Signs, a unit and parentheses around digits with their marks and an exponent. */
  private static final Pattern DRESSED =
      Pattern.compile(
          "(?<before>[-+(]?) *+(?<prefix>"
              + UNIT
              + ")? *+(?<inner>[-+(]?)"
              + "(?<digits>[.,]?\\d(?:[.,' ]?\\d)*+[.,]?)(?<exponent>[eE][-+]?\\d{1,3})?"
              + "(?<close>[-)]?) *+(?<suffix>"
              + UNIT
              + ")?(?<after>[-)]?)");

  private static final Pattern WITH_POINT = grouped('.', ',');
  private static final Pattern WITH_COMMA = grouped(',', '.');
  private static final CharMatcher DIGIT = CharMatcher.inRange('0', '9');

  private Numbers() {}

  /** Thousands in groups of three, or as in India's 1,23,456. */
  private static Pattern grouped(char decimal, char group) {
    return Pattern.compile(
        "(?:\\d*|[1-9]\\d{0,2}([%s' ])\\d{3}(?:\\1\\d{3})*%s)(?:[%s]\\d*)?"
            .formatted(group, group == ',' ? "|[1-9]\\d?(?:,\\d\\d)+,\\d{3}" : "", decimal));
  }

  /** A cell with a decimal point, and with a decimal comma. 12% is 0.12. */
  public static Readings read(String cell) {
    double plain = plain(cell);
    if (!Double.isNaN(plain)) {
      int point = cell.indexOf('.');
      if (point < 0) {
        return Readings.of(plain);
      }
      int start = cell.charAt(0) == '-' || cell.charAt(0) == '+' ? 1 : 0;
      boolean likeThousands =
          point > start
              && point <= start + 3
              && cell.charAt(start) != '0'
              && cell.length() == point + 4
              && digits(cell, point + 1) == cell.length();
      return new Readings(plain, likeThousands ? Math.rint(plain * 1000) : Double.NaN, "");
    }
    return cell.length() > LONGEST || !hasDigit(cell) ? Readings.NONE : dressed(ascii(cell));
  }

  /** Guesses the decimal mark of a cell like 1,234, in a column that may have cells like 987. */
  static Convention guessMark(String cell, char separator, boolean bareIntegers) {
    boolean decimalComma =
        !cell.contains(".") && (separator == ';' || (separator != ',' && !bareIntegers));
    return decimalComma ? Convention.SECOND : Convention.FIRST;
  }

  /** A plain number, whose point may be a comma between semicolons; otherwise NaN. */
  public static double literal(String cell, char separator) {
    return plain(separator == ';' ? cell.replace(',', '.') : cell);
  }

  /** A finite number like -1.5e3; otherwise NaN. Nearly every cell comes here, hence no pattern. */
  public static double plain(String text) {
    double value = isPlain(text) ? Double.parseDouble(text) : Double.NaN;
    return Double.isInfinite(value) ? Double.NaN : value;
  }

  /** Whether a cell has the form that {@link #literal} reads. */
  public static boolean isLiteral(String cell, char separator) {
    return isPlain(separator == ';' ? cell.replace(',', '.') : cell);
  }

  private static boolean hasDigit(String text) {
    for (int k = 0; k < text.length(); k++) {
      char c = text.charAt(k);
      if (c < 0x80 ? c >= '0' && c <= '9' : Character.isDigit(c)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isPlain(String text) {
    // Signs and the point come before the digits, and letters after them
    if (text.isEmpty() || text.charAt(0) > '9') {
      return false;
    }
    int start = sign(text, 0);
    int point = digits(text, start);
    int end = text.startsWith(".", point) ? digits(text, point + 1) : point;
    boolean valid = point > start || end > point + 1;
    if (text.startsWith("e", end) || text.startsWith("E", end)) {
      int exponent = sign(text, end + 1);
      end = digits(text, exponent);
      valid &= end > exponent;
    }
    return valid && end == text.length();
  }

  private static int sign(String text, int at) {
    return text.startsWith("-", at) || text.startsWith("+", at) ? at + 1 : at;
  }

  private static int digits(String text, int from) {
    int end = from;
    while (end < text.length() && DIGIT.matches(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private static Readings dressed(String text) {
    Matcher parts = DRESSED.matcher(text);
    if (!parts.matches() || (parts.group("prefix") != null && parts.group("suffix") != null)) {
      return Readings.NONE;
    }
    double sign =
        switch (parts.group("before")
            + parts.group("inner")
            + parts.group("close")
            + parts.group("after")) {
          case "", "+" -> 1;
          case "-", "()" -> -1;
          default -> Double.NaN;
        };
    String unit =
        Strings.nullToEmpty(parts.group("prefix")) + Strings.nullToEmpty(parts.group("suffix"));
    String digits = parts.group("digits");
    String power = parts.group("exponent");
    int exponent =
        (power == null ? 0 : Integer.parseInt(power.substring(1))) - (unit.equals("%") ? 2 : 0);
    // No thousands are separated before an exponent
    boolean point =
        WITH_POINT.matcher(digits).matches() && (power == null || !digits.contains(","));
    boolean comma =
        WITH_COMMA.matcher(digits).matches() && (power == null || !digits.contains("."));
    return new Readings(
        point ? sign * value(digits, '.', exponent) : Double.NaN,
        comma ? sign * value(digits, ',', exponent) : Double.NaN,
        unit);
  }

  private static double value(String digits, char decimal, int exponent) {
    return plain(
        DIGIT.or(CharMatcher.is(decimal)).retainFrom(digits).replace(decimal, '.')
            + "e"
            + exponent);
  }

  /** Replaces other scripts' digits, and typographic signs and spaces. */
  private static String ascii(String cell) {
    char[] text = cell.toCharArray();
    for (int k = 0; k < text.length; k++) {
      char c = text[k];
      if (Character.isDigit(c)) {
        text[k] = Character.forDigit(Character.digit(c, 10), 10);
      } else if (c >= '！' && c <= '～') {
        text[k] = (char) (c - '！' + '!');
      } else if (Character.isSpaceChar(c)) {
        text[k] = ' ';
      } else if (c == '−' || c == '–') {
        text[k] = '-';
      } else if (c == '’') {
        text[k] = '\'';
      }
    }
    return new String(text);
  }
}
