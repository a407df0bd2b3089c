package dev.garrison.data.tables.reading;

import dev.garrison.data.cells.DurationCell;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A row of a file.
 *
 * @param line from 1 on; the last one if a quoted cell has line breaks
 * @param written the cells before a mapping replaced any
 * @param lineBreaks the number of line breaks within its cells, including those that were trimmed
 *     off
 * @param source who supplied it; empty unless the file is read source by source
 */
public record Row(
    long line, List<String> cells, List<String> written, int lineBreaks, String source) {
  Row(long line, List<String> cells, List<String> written, int lineBreaks) {
    this(line, cells, written, lineBreaks, "");
  }

  public Row(long line, List<String> cells) {
    this(line, cells, cells, 0);
  }

  /** Returns this row as one of a source. */
  Row from(String name) {
    return new Row(line, cells, written, lineBreaks, name);
  }

  /** Returns its line and its source, for a message. */
  String place() {
    return Notes.place(line, source);
  }

  public int width() {
    return cells.size();
  }

  /** Empty beyond the row's end. */
  public String cell(int position) {
    return position < cells.size() ? cells.get(position) : "";
  }

  /** The number that the file stores in a cell, rather than as text; otherwise NaN. */
  public double stored(int position) {
    return StoredCells.number(typed(position));
  }

  /**
   * What the file stores in a cell, with its unit or zone; null if it is just text, or replaced.
   */
  public Object typed(int position) {
    return written instanceof StoredCells all
            && position < all.size()
            && (cells instanceof StoredCells || cell(position).equals(all.get(position)))
        ? all.value(position)
        : null;
  }

  /** A cell as it enters the row's hash, on which stored splits depend. */
  String hashed(int position) {
    return written instanceof StoredCells all
            && all.value(position) instanceof DurationCell duration
            && duration.source() == DurationCell.Source.INTERVAL
        ? ""
        : written.get(position);
  }

  public int filled() {
    return cells.size() - Collections.frequency(cells, "");
  }

  /** Returns this header with an empty name for a first column that it lacks. */
  Row afterIndex() {
    return new Row(line, Stream.concat(Stream.of(""), cells.stream()).toList());
  }
}
