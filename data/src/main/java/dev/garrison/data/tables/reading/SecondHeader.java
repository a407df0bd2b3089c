package dev.garrison.data.tables.reading;

import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.TableNote;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Recognizes the header of another table among the rows, as where files were joined end to end.
 * Immutable.
 */
final class SecondHeader {
  /**
   * Only a row with a name among its first few cells is examined, which keeps ordinary rows cheap.
   */
  private static final int PROBED_CELLS = 3;

  private final List<String> header;
  private final Set<String> names;
  private final int maxLength;

  /** Takes the cells of the first header, or none if no row can be a second one. */
  SecondHeader(List<String> cells) {
    header = cells.stream().map(SecondHeader::key).toList();
    names =
        header.stream()
            .filter(name -> !name.isEmpty() && !Layout.isValue(name))
            .collect(Collectors.toSet());
    maxLength = names.stream().mapToInt(String::length).max().orElse(0);
  }

  private static String key(String cell) {
    return cell.toLowerCase(Locale.ROOT);
  }

  private boolean isName(String cell) {
    return cell.length() <= maxLength && names.contains(key(cell));
  }

  /**
   * Returns whether most of a row's cells are different names of columns, and no other is a number
   * or date.
   */
  boolean matches(Row row) {
    List<String> cells = row.written();
    for (int k = 0; names.size() > 1 && k < Math.min(PROBED_CELLS, cells.size()); k++) {
      if (isName(cells.get(k))) {
        long found = cells.stream().filter(this::isName).map(SecondHeader::key).distinct().count();
        return found > 1
            && 2 * found > cells.size()
            && cells.stream()
                .filter(Layout::isValue)
                .map(SecondHeader::key)
                .allMatch(header::contains);
      }
    }
    return false;
  }

  /**
   * Returns whether a row is a header that moves a column, so that the rows below it would be
   * misread.
   */
  boolean reorders(Row row) {
    List<String> cells = row.written();
    return matches(row)
        && IntStream.range(0, cells.size())
            .anyMatch(k ->
                isName(cells.get(k))
                    && (k >= header.size() || !header.get(k).equals(key(cells.get(k)))));
  }

  /** Describes a row that {@link #matches}. */
  TableNote note(Row row) {
    return TableNote.of(
        Harm.LOST_ROWS,
        "line %d looks like a second header, with %s (%s); if two tables were joined, give both the same columns in the same order, and delete this line",
        row.line(),
        reorders(row) ? "the columns in another order" : "other names",
        Notes.some(row.written()));
  }
}
