package dev.garrison.core.text;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes users' text so that it stays text in CSV, Markdown, LaTeX and messages. */
public final class Escape {
  private static final int EXCERPT = 120;
  private static final CharMatcher NEEDS_QUOTES = CharMatcher.anyOf(",;\t\"\r\n");
  private static final Pattern FORMULA = Pattern.compile("\\s*+[-+=@]");

  /** Numbers, and classes named by signs alone, compute nothing. */
  private static final Pattern HARMLESS =
      Pattern.compile("[-+]++|[-+](?:(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][-+]?\\d++)?|inf|Infinity)");

  private static final Pattern CONTROL = Pattern.compile("\\R|\\p{Cc}");

  /** An underscore within a word is no markup. */
  private static final Pattern MARKUP =
      Pattern.compile("[\\\\`*\\[\\]|~$]|(?<!\\p{Alnum})_|_(?!\\p{Alnum})");

  private Escape() {}

  /**
   * A CSV cell, quoted by RFC 4180 where needed. An apostrophe precedes what a spreadsheet would
   * take for a formula; numbers stay as they are.
   */
  public static String csv(String text) {
    boolean formula = FORMULA.matcher(text).lookingAt() && !HARMLESS.matcher(text).matches();
    return csvQuoted(formula ? "'" + text : text);
  }

  /** Quotes a CSV cell where needed, but leaves a formula as it is. */
  public static String csvQuoted(String cell) {
    return NEEDS_QUOTES.matchesAnyOf(cell) || cell.startsWith("#") || !cell.equals(cell.strip())
        ? '"' + cell.replace("\"", "\"\"") + '"'
        : cell;
  }

  /**
   * A row of {@link #csv} cells, without a line end. It is never blank, since readers skip those.
   */
  public static String csvRow(List<String> cells) {
    String row = cells.stream().map(Escape::csv).collect(Collectors.joining(","));
    return row.isEmpty() ? "\"\"" : row;
  }

  /** Text within a line of Markdown, a table's cell included. */
  public static String markdown(String text) {
    return MARKUP
        .matcher(oneLine(text))
        .replaceAll("\\\\$0")
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;");
  }

  /** Text in LaTeX, also right after {@code \\}, which would consume a bracket or a star. */
  public static String latex(String text) {
    return LatexText.of(oneLine(text))
        .replaceFirst("^( *)([\\[*])", "$1{$2}")
        .replaceAll("-(?=-)", "-{}");
  }

  /** The text with a space for each line end and control character. */
  public static String oneLine(String text) {
    return CONTROL.matcher(text).replaceAll(" ");
  }

  /** An {@link #excerpt} in quotation marks. */
  public static String quoted(String text) {
    return '"' + excerpt(text) + '"';
  }

  /** The beginning of a text on one line, for a message. */
  public static String excerpt(String text) {
    return oneLine(Ascii.truncate(text, EXCERPT, "..."));
  }
}
