package dev.garrison.data.cells;

import java.util.regex.Pattern;

/** Says what the name of a column tells about time. */
public final class TimeNames {
  private static final Pattern TIME =
      Pattern.compile(
          "(?i)(t|ts|time|date|day|week|month|quarter|year|period|step|epoch|(unix|date)[ _]?time)[ _]?(stamp|step|index|id|no|num|number)?");

  private static final Pattern BIRTH = Pattern.compile("(?i)birth|born|(?<![a-z])dob(?![a-z])");

  private TimeNames() {}

  /** Whether a column of numbers with this name may count time. */
  public static boolean isNamedAsTime(String name) {
    return TIME.matcher(name).matches();
  }

  /** Whether a column of dates with this name describes a person rather than a row. */
  public static boolean isNamedAsBirth(String name) {
    return BIRTH.matcher(name).find();
  }

  /** Returns whether numbers with this name measure any time, such as an age. */
  public static boolean countsTime(String name) {
    return isNamedAsTime(name)
        || name.matches(
            "(?i)(.*[ _.])?(age|trend|date|time|(second|minute|hour|day|week|month|year)s?)([ _.].*)?");
  }

  /** Returns whether a name is like order_date, so that its numbers may be a spreadsheet's days. */
  public static boolean isNamedAsDate(String name) {
    return name.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", " ")
        .matches(
            "(?i)(.*[ _.-])?(date|datum|fecha|datetime|timestamp|day)([ _.-].*)?|.*(datum|[ _](at|on|dt))");
  }
}
