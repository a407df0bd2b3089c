package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.text.UserText;
import dev.garrison.experiments.schema.TableLimits;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Splits a file into rows of cells by RFC 4180, in one pass and bounded memory. One thread. */
final class Records implements RowSource {
  private static final Pattern SEP_LINE =
      Pattern.compile("(?i)\"?sep=([^\"\\r\\n])\"?[,; \\t]*+\\R");
  private static final Pattern LINE = Pattern.compile("[^\\r\\n]*+(?:\\r\\n?|\\n)");
  private static final Pattern JSON =
      Pattern.compile("\\s*+\\[?\\s*+\\{\\s*+\"[^\"\\r\\n]*+\"\\s*+:[^\\t\\r\\n]*+(?:\\R|$)");
  private static final String NAME_THE_ENCODING =
      ", or say encoding:NAME (in garrison predict, --table encoding:NAME) with a name like windows-1252, windows-1250, cp932 or utf-16";
  private static final int CHUNK = 1 << 16;

  private final UserText text;
  private final Notes notes;
  private final boolean literal;
  private final char separator;
  private final String beginning;
  private final List<Character> possible;
  private final VerbatimText verbatim;
  private final CSVParser parser;
  private final Iterator<CSVRecord> records;
  private final JoinedRows joinedRows;
  private long rowLength;
  private long line;

  private Records(UserText text, TableFormat format, List<String> expected, Notes notes) {
    this.text = text;
    this.notes = notes;
    literal = format.literal();
    String head = blanked(head(format.skipLines()), format.skipLines());
    if (!literal && format.separator().isEmpty() && JSON.matcher(head).lookingAt()) {
      throw notes.refusal(
          "is JSON or JSON Lines, not a table of separated cells; convert it to CSV, for example with pandas' read_json and to_csv");
    }
    Matcher declared = SEP_LINE.matcher(head);
    if (declared.lookingAt()) {
      separator = format.separator().orElse(declared.group(1).charAt(0));
      head = blanked(head, 1);
    } else {
      separator =
          format
              .separator()
              .orElse(literal ? Separators.ofFirstLine(head) : Separators.of(head, expected));
    }
    beginning = head;
    joinedRows = new JoinedRows(separator, head);
    possible =
        declared.lookingAt() || format.separator().isPresent()
            ? List.of(separator)
            : Separators.BY_NAME.values().asList();
    verbatim = new VerbatimText(separator);
    parser = Separators.parser(new Source(head), separator);
    records = parser.iterator();
  }

  static Records open(Path file, TableFormat format, List<String> expected, Notes notes) {
    UserText text;
    try {
      text =
          UserText.open(
              file,
              format.literal()
                  ? format.encoding().or(() -> Optional.of(StandardCharsets.UTF_8))
                  : format.encoding());
    } catch (UserException e) {
      throw new UserException("csv: " + e.getMessage(), e);
    }
    return Closing.onFailure(text::close, () -> new Records(text, format, expected, notes));
  }

  /** The first lines, of which the skipped ones are empty. */
  String beginning() {
    return beginning;
  }

  /** The separator that the user or the file states, or else all, in the order of preference. */
  List<Character> possibleSeparators() {
    return possible;
  }

  @Override
  public char separator() {
    return separator;
  }

  @Override
  public Row next() {
    try {
      rowLength = 0;
      if (!records.hasNext()) {
        return null;
      }
    } catch (UncheckedIOException e) {
      throw notes
          .refusal("cannot be read: " + Reason.of(e.getCause()))
          .withRemedy(
              "check the quotes from line %d on (a quote within a cell is doubled)"
                  .formatted(line + 1))
          .because(e);
    }
    List<String> cells = Separators.cells(records.next(), separator);
    long previous = line;
    line = parser.getCurrentLineNumber();
    int lineBreaks = line - previous > 1 ? cells.stream().mapToInt(Records::lineBreaks).sum() : 0;
    joinedRows.add(cells, line, lineBreaks);
    if (cells.size() > TableLimits.COLUMNS) {
      throw notes.refusal(
          "line %d has %d cells, more than the limit of %d columns; store such data as arrays (npz)",
          line, cells.size(), TableLimits.COLUMNS);
    }
    List<String> original = verbatim.restore(cells);
    if (!literal) {
      cells.replaceAll(Words::tidy);
    }
    if (!original.equals(cells)) {
      cells = new VerbatimText.Cells(cells, original);
    }
    return new Row(line, cells, cells, lineBreaks);
  }

  private static int lineBreaks(String cell) {
    return CharMatcher.anyOf("\r\n").countIn(cell.replace("\r\n", "\n"));
  }

  JoinedRows joinedRows() {
    return joinedRows;
  }

  @Override
  public void close() {
    text.close();
  }

  /** Enough of the beginning to find the separator. */
  private String head(int skipped) {
    StringBuilder head = new StringBuilder();
    char[] chunk = new char[CHUNK];
    long lines = 0;
    while (lines - skipped < Separators.ROWS && head.length() < TableLimits.ROW_LENGTH) {
      int count = decode(chunk, 0, CHUNK);
      if (count < 0) {
        break;
      }
      String piece = new String(chunk, 0, count);
      head.append(piece);
      lines += piece.lines().count() - 1;
    }
    return head.toString();
  }

  /** Empties the first lines, so that the others keep their numbers. */
  private String blanked(String head, int lines) {
    Matcher next = LINE.matcher(head);
    for (int k = 0; k < lines; k++) {
      if (!next.lookingAt()) {
        throw notes.refusal("skip-lines:%d: at most %d lines can be skipped here", lines, k);
      }
      next.region(next.end(), head.length());
    }
    return "\n".repeat(lines) + head.substring(next.regionStart());
  }

  private int decode(char[] target, int offset, int length) {
    try {
      return text.read(target, offset, length);
    } catch (UserException e) {
      throw new UserException(
          "csv: " + e.getMessage() + (e.remedy().isPresent() ? NAME_THE_ENCODING : ""), e);
    }
  }

  /** The head, then the rest of the file. Stops a row that has no end. */
  private final class Source extends Reader {
    private final Reader head;

    Source(String head) {
      this.head = new StringReader(head);
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
      if (rowLength > TableLimits.ROW_LENGTH) {
        throw notes.refusal(
            "line %d: the row is longer than the limit of %d characters; check that its quotes are closed",
            line + 1, TableLimits.ROW_LENGTH);
      }
      int early = head.read(target, offset, length);
      int count = early < 0 ? decode(target, offset, length) : early;
      rowLength += count;
      verbatim.append(target, offset, count);
      return count;
    }

    @Override
    public void close() {
      text.close();
    }
  }
}
