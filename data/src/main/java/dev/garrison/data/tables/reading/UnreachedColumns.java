package dev.garrison.data.tables.reading;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The last columns of a header, if all rows end before them. Mechanical Turk writes its result
 * files that way.
 *
 * @param count how many there are; usually none
 */
record UnreachedColumns(int count) {
  static final UnreachedColumns NONE = new UnreachedColumns(0);

  /** Finds them by a file's first rows, which must all have one length. */
  static UnreachedColumns of(Row header, List<Row> sample) {
    List<Integer> widths =
        sample.stream().filter(row -> !isCopy(row, header)).map(Row::width).distinct().toList();
    // Rows of one cell have another separator than the header
    boolean endEarly = widths.size() == 1 && widths.get(0) > 1 && widths.get(0) < header.width();
    return endEarly ? new UnreachedColumns(header.width() - widths.get(0)) : NONE;
  }

  private static boolean isCopy(Row row, Row header) {
    return row.cells().equals(header.cells());
  }

  /**
   * Appends an empty cell for each of these columns. Every row gets the same number, so a later one
   * of another length still has the wrong width. A repeated header stays as it is.
   */
  Row pad(Row row, Row header) {
    if (count == 0 || isCopy(row, header)) {
      return row;
    }
    List<String> cells =
        row.cells() instanceof VerbatimText.Cells written
            ? written.map(this::padded)
            : padded(row.cells());
    return new Row(row.line(), cells, cells, row.lineBreaks());
  }

  private List<String> padded(List<String> cells) {
    return Stream.concat(cells.stream(), Collections.nCopies(count, "").stream()).toList();
  }

  /** Returns whether a column is one of these. */
  boolean includes(int position, ColumnNames names) {
    return position >= names.size() - count;
  }

  /** Warns of them, since rows that all lack an earlier cell would look the same. */
  void warn(ColumnNames names, Notes notes) {
    if (count > 0) {
      List<String> last =
          IntStream.range(names.size() - count, names.size()).mapToObj(names::get).toList();
      notes.warn(
          "the rows end before the header does, so these columns count as empty: %s; if the rows lack other cells instead, correct the header",
          Notes.some(last));
    }
  }
}
