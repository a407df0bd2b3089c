package dev.garrison.data.tables.reading;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Where a private table begins, and what separates its cells.
 *
 * @param top the header, or the first full row of a table without one
 * @param numbered whether each row begins with a number that the header does not name, as R writes
 *     it
 */
record PrivateLayout(char separator, Row top, boolean numbered) {
  /** The separator of a sheet, whose rows end with their last filled cell. */
  static final char SHEET = 0;

  /** What the top row calls a column. */
  String name(int position) {
    return !numbered ? top.cell(position) : position == 0 ? "" : top.cell(position - 1);
  }

  /** Whether the top row has only words, or pandas' default names 0, 1, 2. */
  boolean looksLikeNames() {
    List<String> values = top.cells().stream().filter(Layout::isValue).toList();
    return values.size() != 1
        && IntStream.range(0, values.size())
            .allMatch(k -> values.get(k).equals(Integer.toString(k)));
  }

  /**
   * Whether a row has the cells that are needed, and nothing but spare separators beyond a width.
   */
  static boolean fits(Row row, int width, int needed) {
    return row.width() >= needed && extent(row) <= width;
  }

  /** The number of cells up to the last filled one. */
  static int extent(Row row) {
    int extent = row.width();
    while (extent > 0 && row.cell(extent - 1).isEmpty()) {
      extent--;
    }
    return extent;
  }
}
