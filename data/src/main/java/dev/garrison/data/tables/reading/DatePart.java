package dev.garrison.data.tables.reading;

import com.google.common.base.Ascii;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.TableInputs;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A category that is computed from a date, in UTC. In a schema it is a column with a name like
 * {@code weekday(sold)}, beside the date column {@code sold}.
 */
public enum DatePart {
  WEEKDAY,
  MONTH,
  HOUR;

  private static final double MILLISECONDS_A_DAY = 86_400_000;

  /**
   * What a column is computed from.
   *
   * @param date the name of the date column
   * @param part of that date
   */
  public record Source(String date, DatePart part) {}

  /** The columns that can be computed from a table's dates, by name. */
  public static Map<String, Source> sources(TableInputs table) {
    Map<String, Source> sources = new HashMap<>();
    Set<String> categorical = new HashSet<>();
    for (Column column : table.columns()) {
      if (column instanceof Column.Categorical) {
        categorical.add(column.name());
      } else if (column instanceof Column.Numeric numeric && numeric.date()) {
        for (DatePart part : values()) {
          sources.put(part.column(column.name()), new Source(column.name(), part));
        }
      }
    }
    sources.keySet().retainAll(categorical);
    return sources;
  }

  public String column(String date) {
    return Ascii.toLowerCase(name()) + "(" + date + ")";
  }

  /** The category of a time in days since 1970, such as monday, january or 23. */
  public String of(double days) {
    LocalDateTime time =
        LocalDateTime.ofInstant(
            Instant.ofEpochMilli(Math.round(days * MILLISECONDS_A_DAY)), ZoneOffset.UTC);
    return switch (this) {
      case WEEKDAY -> Ascii.toLowerCase(time.getDayOfWeek().name());
      case MONTH -> Ascii.toLowerCase(time.getMonth().name());
      case HOUR -> Integer.toString(time.getHour());
    };
  }
}
