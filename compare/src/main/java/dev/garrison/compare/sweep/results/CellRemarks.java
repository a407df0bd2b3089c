package dev.garrison.compare.sweep.results;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.garrison.compare.output.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The remarks on a table's cells, as footnotes. Their marks are letters, since a raised digit would
 * read as an exponent. Not thread-safe.
 */
public final class CellRemarks {
  private static final int LETTERS = 26;

  private record Place(int row, int column) {}

  private final SetMultimap<Place, String> byCell = LinkedHashMultimap.create();

  /** Adds remarks to a cell. */
  public void add(int row, int column, List<String> remarks) {
    byCell.putAll(new Place(row, column), remarks);
  }

  /** Returns the distinct remarks, in the order of their marks. */
  List<String> texts() {
    return byCell.values().stream().distinct().toList();
  }

  /** Returns a cell's marks, like {@code a,c}; empty for most cells. */
  String marks(int row, int column) {
    return byCell.get(new Place(row, column)).stream()
        .mapToInt(texts()::indexOf)
        .sorted()
        .mapToObj(CellRemarks::mark)
        .collect(Collectors.joining(","));
  }

  /** Returns the mark of a remark by its index: a to z, then aa and so on. */
  static String mark(int index) {
    return (index < LETTERS ? "" : mark(index / LETTERS - 1)) + (char) ('a' + index % LETTERS);
  }

  /** Returns the table with its remarks in a last column, if it has any. */
  TextTable asColumn(TextTable table) {
    if (byCell.isEmpty()) {
      return table;
    }
    List<List<String>> rows = new ArrayList<>();
    for (List<String> cells : table.rows()) {
      int row = rows.size();
      String remarks =
          IntStream.range(0, cells.size())
              .boxed()
              .flatMap(column ->
                  byCell.get(new Place(row, column)).stream()
                      .map(text -> table.columns().get(column) + ": " + text))
              .collect(Collectors.joining("; "));
      rows.add(Tables.row(cells, Stream.of(remarks)));
    }
    return new TextTable(Tables.row(table.columns(), Stream.of(EstimateTable.REMARK)), rows);
  }
}
