package dev.garrison.compare.sweep.grid;

import dev.garrison.core.UserException;
import java.util.Locale;

/** The limit on a grid's cells and on a sweep's runs, checked before they are listed. */
public final class GridLimit {
  private static final int MOST = 100_000;

  private GridLimit() {}

  /**
   * Refuses a count above the limit.
   *
   * @param count a double, since products of lists overflow any integer
   * @param what a plural
   */
  public static void check(double count, String what) {
    if (count > MOST) {
      throw new UserException(
          String.format(
              Locale.ROOT,
              "the grid has %,.0f %s, and the limit is %,d; split it, or shorten its lists",
              count,
              what,
              MOST));
    }
  }
}
