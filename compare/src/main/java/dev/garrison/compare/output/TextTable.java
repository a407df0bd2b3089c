package dev.garrison.compare.output;

import com.google.common.base.Ascii;
import com.google.common.base.Enums;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Parsers;
import dev.garrison.core.text.Escape;
import dev.garrison.results.console.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;

/**
 * A table for people, papers and programs.
 *
 * @param columns their names
 * @param rows a text for each column
 */
public record TextTable(List<String> columns, List<List<String>> rows) {
  /** A mean with its interval, whose sign and brackets need no escape. */
  private static final Pattern ESTIMATE =
      Pattern.compile("N( ± N| \\[N, N])?".replace("N", "-?[\\d.]+(e[-+]\\d+)?"));

  /** How a table is written. */
  public enum Format {
    TEXT,
    CSV,
    MARKDOWN,
    LATEX;

    /** The one that an option names. */
    public static Format of(OptionValues options, String option) {
      String name = Parsers.text(options, option);
      return Enums.getIfPresent(Format.class, Ascii.toUpperCase(name))
          .toJavaUtil()
          .orElseThrow(() -> UserException.expected(option, "text, csv, markdown or latex", name));
    }
  }

  /** A number with four decimals or digits; empty for NaN. */
  public static String number(double value) {
    if (!Double.isFinite(value)) {
      return Double.isNaN(value) ? "" : value > 0 ? "inf" : "-inf";
    }
    double size = Math.abs(value);
    return String.format(
        Locale.ROOT, size > 1 ? "%.4g" : size >= 1e-4 || size == 0 ? "%.4f" : "%.1e", value);
  }

  /** The same without those of the named columns that have no value in any row. */
  public TextTable withoutEmpty(List<String> names) {
    List<Integer> kept =
        IntStream.range(0, columns.size())
            .filter(c ->
                !names.contains(columns.get(c))
                    || rows.stream().anyMatch(row -> !row.get(c).isEmpty()))
            .boxed()
            .toList();
    return new TextTable(
        kept.stream().map(columns::get).toList(),
        rows.stream().map(row -> kept.stream().map(row::get).toList()).toList());
  }

  /** The whole table. */
  public String in(Format format) {
    return in(format, (row, column) -> false);
  }

  /**
   * Returns the whole table with some cells in bold. Plain text gives them a star, and CSV nothing.
   */
  public String in(Format format, BiPredicate<Integer, Integer> bold) {
    return in(format, bold, (row, column) -> "");
  }

  /** Returns the same with the marks of footnotes after some cells, which CSV leaves out. */
  public String in(
      Format format,
      BiPredicate<Integer, Integer> bold,
      BiFunction<Integer, Integer, String> marks) {
    return switch (format) {
      case TEXT ->
          Table.text(
              columns, styled(cell -> cell, "%s *", bold, " (%s)", marks).rows, column -> false);
      case CSV -> lines(TextTable::csv, "");
      case MARKDOWN ->
          styled(TextTable::markdown, "**%s**", bold, " (%s)", marks)
              .lines(
                  row -> "| " + String.join(" | ", row) + " |",
                  "|---".repeat(columns.size()) + "|\n");
      case LATEX ->
          "\\begin{tabular}{"
              + "l".repeat(columns.size())
              + "}\n"
              + styled(Escape::latex, "\\textbf{%s}", bold, "$^{%s}$", marks)
                  .lines(row -> String.join(" & ", row) + " \\\\", "\\hline\n")
              + "\\end{tabular}\n";
    };
  }

  private TextTable styled(
      UnaryOperator<String> escape,
      String emphasis,
      BiPredicate<Integer, Integer> bold,
      String marking,
      BiFunction<Integer, Integer, String> marks) {
    List<List<String>> styled = new ArrayList<>();
    for (List<String> row : rows) {
      List<String> cells = new ArrayList<>();
      for (String cell : row) {
        String escaped = escape.apply(cell);
        String text =
            bold.test(styled.size(), cells.size()) ? emphasis.formatted(escaped) : escaped;
        String mark = marks.apply(styled.size(), cells.size());
        cells.add(mark.isEmpty() ? text : text + marking.formatted(mark));
      }
      styled.add(cells);
    }
    return new TextTable(columns.stream().map(escape).toList(), styled);
  }

  private static String markdown(String cell) {
    return ESTIMATE.matcher(cell).matches() ? cell : Escape.markdown(cell);
  }

  private String lines(Function<List<String>, String> line, String rule) {
    return line.apply(columns)
        + "\n"
        + rule
        + rows.stream().map(row -> line.apply(row) + "\n").collect(Collectors.joining());
  }

  private static String csv(List<String> row) {
    return row.equals(List.of(""))
        ? Escape.csvRow(row)
        : row.stream()
            .map(cell ->
                ESTIMATE.matcher(cell).matches()
                    ? CSVFormat.RFC4180.format(cell)
                    : Escape.csv(cell))
            .collect(Collectors.joining(","));
  }

  /** A number that fits a heat map's cell: three digits, but whole numbers up to a million. */
  public static String brief(double value) {
    return String.format(
        Locale.ROOT, Math.abs(value) >= 100 && Math.abs(value) < 1e6 ? "%.0f" : "%.3g", value);
  }
}
