package dev.garrison.data.cells;

import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;

/** Writes the dates that a file stores as numbers, in a form that has only one reading. */
public final class IsoDates {
  private IsoDates() {}

  /** Like {@code 2024-01-31 12:00:00}. A midnight without a zone is just its date. */
  public static String of(LocalDateTime time, boolean utc) {
    String date = time.toLocalDate().toString();
    return !utc && time.toLocalTime().equals(LocalTime.MIDNIGHT)
        ? date
        : date + " " + DateTimeFormatter.ISO_LOCAL_TIME.format(time) + (utc ? "Z" : "");
  }
}
