package dev.garrison.compare.sweep.results;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import dev.garrison.compare.output.TextTable;
import dev.garrison.core.text.Escape;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A table of means over seeds that says what its numbers are.
 *
 * @param legend a sentence, or empty if the headings say it all
 * @param bold tells the best cells, by row and column
 * @param remarks on single cells, which hold only their marks
 */
public record EstimateTable(
    TextTable cells,
    EstimateStyle style,
    String legend,
    BiPredicate<Integer, Integer> bold,
    CellRemarks remarks) {
  /** The heading of a column of remarks. */
  public static final String REMARK = "remark";

  /** The least length at which a footnote is broken, which fits a paper's column. */
  private static final int MIN_LINE = 40;

  /** A table without remarks. */
  public EstimateTable(
      TextTable cells, EstimateStyle style, String legend, BiPredicate<Integer, Integer> bold) {
    this(cells, style, legend, bold, new CellRemarks());
  }

  /** Returns the table with its column of remarks, if it has one, as footnotes to the means. */
  public EstimateTable withRemarksAsFootnotes() {
    int column = cells.columns().lastIndexOf(REMARK);
    if (column < 0) {
      return this;
    }
    CellRemarks footnotes = new CellRemarks();
    List<List<String>> rows = new ArrayList<>();
    for (List<String> row : cells.rows()) {
      List<String> texts = Splitter.on("; ").omitEmptyStrings().splitToList(row.get(column));
      footnotes.add(rows.size(), cells.columns().indexOf("mean"), texts);
      rows.add(new ArrayList<>(row));
      rows.getLast().set(column, "");
    }
    TextTable numbers = new TextTable(cells.columns(), rows).withoutEmpty(List.of(REMARK));
    return new EstimateTable(numbers, style, legend, bold, footnotes);
  }

  /**
   * Returns the table without those of the named columns that are empty. No bold or marked cell may
   * follow them.
   */
  public EstimateTable withoutEmpty(List<String> names) {
    return new EstimateTable(cells.withoutEmpty(names), style, legend, bold, remarks);
  }

  /**
   * Formats the table with its footnotes, which CSV has as a last column. Only LaTeX includes the
   * legend; for other formats, the caller prints it.
   */
  public String in(TextTable.Format format) {
    String table = cells.in(format, bold, remarks::marks);
    return switch (format) {
      case CSV -> remarks.asColumn(cells).in(format);
      case TEXT ->
          table + (remarks.texts().isEmpty() ? "" : "\n") + footnotes("(%s) %s\n", text -> text);
      case MARKDOWN -> table + footnotes("\n(%s) %s\n", Escape::markdown);
      case LATEX -> latex(table);
    };
  }

  private String footnotes(String line, UnaryOperator<String> escape) {
    return Streams.mapWithIndex(
            remarks.texts().stream(),
            (text, index) -> line.formatted(CellRemarks.mark((int) index), escape.apply(text)))
        .collect(Collectors.joining());
  }

  private String latex(String table) {
    List<String> below = new ArrayList<>();
    if (style.isChosen() && !legend.isEmpty()) {
      below.add(Escape.latex(legend));
    }
    List<String> texts = remarks.texts();
    for (int k = 0; k < texts.size(); k++) {
      List<String> lines = wrapped(texts.get(k));
      below.add("$^{" + CellRemarks.mark(k) + "}$ " + lines.getFirst());
      lines.stream().skip(1).forEach(line -> below.add("\\quad " + line));
    }
    StringBuilder text = new StringBuilder(table);
    if (!below.isEmpty()) {
      String start = "\\multicolumn{" + cells.columns().size() + "}{@{}l@{}}{\\footnotesize ";
      text.insert(
          table.lastIndexOf("\\end{"),
          below.stream()
              .map(line -> start + line + "} \\\\\n")
              .collect(Collectors.joining("", "\\hline\n", "")));
    }
    if (!style.isChosen() && !legend.isEmpty()) {
      // A comment on the first line leaves every row where a parser expects it.
      text.insert(table.indexOf('\n'), " % " + legend.replace("±", "+/-"));
    }
    // Drop the outer padding, since a paper's column is narrow.
    return below.isEmpty()
        ? text.toString()
        : text.toString().replaceFirst("\\{(l+)}", "{@{}$1@{}}");
  }

  /** Breaks a footnote at about the table's width, since LaTeX would widen the table for it. */
  private List<String> wrapped(String footnote) {
    int width =
        cells
            .in(TextTable.Format.TEXT)
            .lines()
            .mapToInt(String::length)
            .reduce(MIN_LINE, Math::max);
    return Pattern.compile("\\S.{0," + width + "}(?= |$)|\\S+")
        .matcher(footnote)
        .results()
        .map(line -> Escape.latex(line.group()))
        .toList();
  }
}
