package dev.garrison.data.workbooks;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.CellAddress;

/**
 * Gives a merged cell's value to each of its rows. pandas merges the equal neighbours in an index,
 * so whether a row has its value would otherwise depend on the row above. One thread.
 */
public final class MergedCells {
  private static final Pattern RANGE = Pattern.compile("[A-Z]{1,3}\\d{1,7}:[A-Z]{1,3}\\d{1,7}");

  private record Place(long row, int column) {}

  private record Span(Object value, long lastRow) {}

  /** By the first cell of each range. */
  private final Map<Place, Long> lastRows = new HashMap<>();

  private final Map<Integer, Span> open = new HashMap<>();

  /** Takes ranges like {@code A2:A21}. Anything else merges no rows. */
  MergedCells(List<String> ranges) {
    ranges.stream()
        .map(range -> String.valueOf(range).replace("$", ""))
        .filter(RANGE.asMatchPredicate())
        .forEach(this::add);
  }

  /** The address of the first cell that the latest row has from a range, or "" if it has none. */
  public String filledIn(long row, Object[] values) {
    return open.keySet().stream()
        .filter(k -> values.length > 0 && (k >= values.length || values[k] == null))
        .min(Integer::compare)
        .map(k -> new CellAddress(Math.toIntExact(row - 1), k).toString())
        .orElse("");
  }

  private void add(String range) {
    int colon = range.indexOf(':');
    CellAddress first = new CellAddress(range.substring(0, colon));
    lastRows.put(
        new Place(first.getRow() + 1L, first.getColumn()),
        new CellAddress(range.substring(colon + 1)).getRow() + 1L);
  }

  /**
   * A row's values with those of the ranges that reach into it. A row without a value of its own
   * stays empty, or an example that is two rows high would count twice.
   *
   * @param row from 1 on, and higher in each call
   * @param values up to the last one that is not null
   */
  public Object[] fill(long row, Object[] values) {
    if (lastRows.isEmpty() || values.length == 0) {
      return values;
    }
    open.values().removeIf(span -> span.lastRow() < row);
    for (int k = 0; k < values.length; k++) {
      Long last = lastRows.get(new Place(row, k));
      if (last != null && values[k] != null) {
        open.put(k, new Span(values[k], last));
      }
    }
    Object[] filled =
        Arrays.copyOf(
            values, open.keySet().stream().mapToInt(k -> k + 1).reduce(values.length, Math::max));
    open.forEach((k, span) -> filled[k] = span.value());
    return filled;
  }
}
