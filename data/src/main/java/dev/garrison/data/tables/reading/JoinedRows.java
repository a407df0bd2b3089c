package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.TableNote;
import java.util.List;
import java.util.Optional;

/** Counts the rows that stray quotation marks have turned into one cell. Not thread-safe. */
final class JoinedRows {
  /** The share of a record's lines that must have the shape of a row. */
  private static final double MIN_ROW_SHARE = 0.8;

  private final char separator;

  /** Whether a space after the separator marks prose, since the file itself writes none there. */
  private final boolean spaceMarksProse;

  /** The number of cells in the latest record of one line. */
  private int width;

  private long lostRows;
  private long multilineTexts;
  private long firstLine;
  private long lastLine;
  private boolean mayHideRows;

  JoinedRows(char separator, String beginning) {
    this.separator = separator;
    List<String> lines =
        beginning
            .lines()
            .filter(line -> line.indexOf(separator) >= 0)
            .limit(Separators.ROWS)
            .toList();
    spaceMarksProse =
        (separator == ',' || separator == ';')
            && !lines.stream().allMatch(line -> line.contains(separator + " "));
  }

  /** Takes each record's untrimmed cells, with the number of its last line. */
  void add(List<String> cells, long line, int lineBreaks) {
    if (lineBreaks == 0) {
      width = cells.size();
      return;
    }
    int expected = width > 1 ? width : cells.size();
    List<String> lines =
        String.join(String.valueOf(separator), cells)
            .lines()
            .filter(text -> !text.isBlank())
            .toList();
    long rows = lines.stream().filter(text -> isRow(text, expected)).count();
    mayHideRows |= cells.stream().anyMatch(cell -> holdsRow(cell, expected));
    if (expected < 2 || rows < 2 || rows < MIN_ROW_SHARE * lines.size()) {
      multilineTexts++;
      return;
    }
    if (lostRows == 0) {
      firstLine = line - lineBreaks;
      lastLine = line;
    }
    lostRows += rows - 1;
  }

  /** Returns whether a cell has a later line with enough separators to be a row. */
  private boolean holdsRow(String cell, int cells) {
    return cell.lines()
        .skip(1)
        .anyMatch(line -> CharMatcher.is(separator).countIn(line) >= cells - 1);
  }

  /** Returns whether a quoted cell so far could have swallowed a whole row, however unlikely. */
  boolean mayHideRows() {
    return mayHideRows;
  }

  private boolean isRow(String line, int cells) {
    // In a table of two columns, a greeting like "Hello," has as many separators as a row.
    boolean prose =
        spaceMarksProse
            && (line.contains(separator + " ")
                || (cells == 2 && line.charAt(line.length() - 1) == separator));
    return !prose && CharMatcher.is(separator).countIn(line) == cells - 1;
  }

  /**
   * Returns a warning about the records so far. Among many texts of several lines, a few look like
   * rows by chance.
   */
  Optional<TableNote> warning() {
    return lostRows <= multilineTexts
        ? Optional.empty()
        : Optional.of(
            TableNote.of(
                Harm.LOST_ROWS,
                "lines %d to %d look like rows, but quotation marks join them into one, so the file loses %s in all; if the mark in line %d is part of the text, remove it, or double it and put its cell in quotes",
                firstLine,
                lastLine,
                Phrases.count(lostRows, "row"),
                firstLine));
  }
}
