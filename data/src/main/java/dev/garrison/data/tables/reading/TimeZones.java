package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import dev.garrison.core.text.Escape;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Warns where a column's times only sometimes name their zone, since the others are UTC. One
 * thread.
 */
final class TimeZones {
  private static final Pattern OFFSET = Pattern.compile("[-+]\\d\\d:?(\\d\\d)?");

  private final FileColumn column;
  private String offset = "";
  private String bare = "";

  TimeZones(FileColumn column) {
    this.column = column;
  }

  /** Takes a valid date. */
  void add(String cell) {
    if (!offset.isEmpty() && !bare.isEmpty()) {
      return;
    }
    Optional<String> zone = Dates.zone(cell);
    if (zone.isEmpty()) {
      return;
    }
    if (zone.get().isEmpty() && bare.isEmpty()) {
      bare = cell;
    } else if (offset.isEmpty() && CharMatcher.inRange('1', '9').matchesAnyOf(zone.get())) {
      offset = zone.get();
    }
    warnOfBare(offset, "other cells");
  }

  /** Takes the offset of a time whose file states its zone. */
  void add(ZoneOffset stated) {
    // Before standard time, offsets had seconds, which no cell can state
    if (offset.isEmpty() && stated.getTotalSeconds() != 0 && stated.getTotalSeconds() % 60 == 0) {
      offset = stated.getId();
    }
  }

  /** The first offset from UTC that is not zero, like {@code +09:00}; empty if there was none. */
  String offset() {
    return offset;
  }

  /** Compares the times so far with the {@link #offset} of the training rows. */
  void compare(String trained) {
    if (offset.isEmpty() && OFFSET.matcher(trained).matches()) {
      warnOfBare(trained, "the training rows");
    } else if (!offset.isEmpty() && trained.isEmpty()) {
      column.warn(
          "%s: times with the zone %s are converted to UTC, but the schema records no zone; if the training rows had local times, leave the zone off",
          offset);
    }
  }

  private void warnOfBare(String zone, String others) {
    if (!bare.isEmpty() && !zone.isEmpty()) {
      column.warn(
          "%s: %s has no time zone and is read as UTC, but %s have %s; add the zone to every time",
          Escape.quoted(bare), others, zone);
    }
  }
}
