package dev.garrison.data.cells;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Tells R's row names from a separator that is part of a cell in every row. */
public final class RowNames {
  private static final Pattern DIGITS = Pattern.compile("\\d+");
  private static final Pattern WHOLE = Pattern.compile("[-+]?\\d+");
  private static final Pattern FRACTION = Pattern.compile("[-+]?\\d*\\.\\d+");
  private static final Pattern KEY = Pattern.compile("(?i)(.*[ _.])?(id|index|nr|no\\.?|key)");

  private RowNames() {}

  /**
   * Whether rows that are one cell longer than their header begin with row names.
   *
   * @param rows the first ones, whose first cells all differ
   * @param text the file's beginning, with its quotation marks
   */
  public static boolean explainExtraCell(
      List<String> header, List<List<String>> rows, char separator, String text) {
    if (rows.isEmpty()) {
      return false;
    } else if (text.contains("\n\"" + rows.get(0).get(0) + '"' + separator)
        && text.contains('"' + header.get(0) + '"' + separator)) {
      // R quotes names by default, and a program that quotes leaves no separator bare
      return true;
    } else if (!all(rows, 0, DIGITS)) {
      return false;
    }
    return Character.isWhitespace(separator)
        || (!KEY.matcher(header.get(0)).matches()
            && (separator != ',' || !mayHaveDecimalComma(rows)));
  }

  /** Whole parts that count the rows are no measurement, so the first cell is then exempt. */
  private static boolean mayHaveDecimalComma(List<List<String>> rows) {
    int first = rows.get(0).get(0).equals("0") ? 0 : 1;
    boolean counts =
        rows.size() > 2
            && IntStream.range(0, rows.size())
                .allMatch(k -> rows.get(k).get(0).equals(Integer.toString(k + first)));
    return rows.stream().flatMap(List::stream).noneMatch(FRACTION.asMatchPredicate())
        && IntStream.range(counts ? 1 : 0, rows.get(0).size() - 1)
            .anyMatch(k -> all(rows, k, WHOLE) && all(rows, k + 1, DIGITS));
  }

  private static boolean all(List<List<String>> rows, int column, Pattern form) {
    return rows.stream().allMatch(row -> form.matcher(row.get(column)).matches());
  }
}
