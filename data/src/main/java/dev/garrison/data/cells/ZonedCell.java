package dev.garrison.data.cells;

import java.time.ZoneOffset;

/**
 * A time in UTC, from a file that also names the zone in which it was recorded.
 *
 * @param offset of that zone at this time
 */
public record ZonedCell(String text, ZoneOffset offset) {
  @Override
  public String toString() {
    return text;
  }
}
