package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ForwardingList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Follows the CSV parser through the text that it has read, to recover the blanks that it drops
 * around unquoted cells. It holds a row and the parser's lookahead. Not thread-safe.
 */
final class VerbatimText {
  /** A row's cells as they are read, of which some are written differently. */
  static final class Cells extends ForwardingList<String> {
    private final List<String> tidy;
    private final List<String> verbatim;

    Cells(List<String> tidy, List<String> verbatim) {
      this.tidy = tidy;
      this.verbatim = verbatim;
    }

    /** Returns these cells with the same change to both of their spellings. */
    Cells map(UnaryOperator<List<String>> change) {
      return new Cells(change.apply(tidy), change.apply(verbatim));
    }

    String verbatim(int position) {
      return verbatim.get(position);
    }

    @Override
    protected List<String> delegate() {
      return tidy;
    }
  }

  private final StringBuilder text = new StringBuilder();
  private final char separator;
  private int at;

  VerbatimText(char separator) {
    this.separator = separator;
  }

  /** Takes the next characters that the parser gets. */
  void append(char[] characters, int offset, int length) {
    // Where blanks separate cells, none belongs to an unquoted one
    if (length > 0 && separator != ' ') {
      text.delete(0, at).append(String.valueOf(characters, offset, length));
      at = 0;
    }
  }

  /** Takes the parser's next row, and returns a copy whose cells have their blanks. */
  List<String> restore(List<String> parsed) {
    String[] cells = parsed.toArray(String[]::new);
    while (at < text.length() && isLineBreak(text.charAt(at))) {
      at++;
    }
    for (int k = 0; k < cells.length && at < text.length(); k++) {
      cells[k] = nextCell(cells[k]);
      at = Math.min(at + 1, text.length());
    }
    return Arrays.asList(cells);
  }

  private String nextCell(String parsed) {
    int start = at;
    while (isInCell() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    boolean quoted = isInCell() && text.charAt(at) == '"';
    at += parsed.length() + (quoted ? 2 + CharMatcher.is('"').countIn(parsed) : 0);
    while (isInCell()) {
      at++;
    }
    return quoted || at - start == parsed.length() ? parsed : text.substring(start, at);
  }

  private boolean isInCell() {
    return at < text.length() && text.charAt(at) != separator && !isLineBreak(text.charAt(at));
  }

  private static boolean isLineBreak(char character) {
    return character == '\n' || character == '\r';
  }
}
