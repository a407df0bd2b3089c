package dev.garrison.results.console;

import com.google.common.collect.Iterables;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntPredicate;

/** Lays out cells in columns, two spaces apart. */
public final class Table {
  private Table() {}

  /**
   * The table, with a line break after each line.
   *
   * @param rows each with a cell per title
   * @param alignsRight by the column's index
   */
  public static String text(
      List<String> titles, List<List<String>> rows, IntPredicate alignsRight) {
    int[] widths = titles.stream().mapToInt(String::length).toArray();
    rows.forEach(row -> Arrays.setAll(widths, c -> Math.max(widths[c], row.get(c).length())));
    StringBuilder text = new StringBuilder();
    for (List<String> row : Iterables.concat(List.of(titles), rows)) {
      StringJoiner line = new StringJoiner("  ");
      for (int c = 0; c < widths.length; c++) {
        String padding = " ".repeat(widths[c] - row.get(c).length());
        line.add(alignsRight.test(c) ? padding + row.get(c) : row.get(c) + padding);
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }
}
