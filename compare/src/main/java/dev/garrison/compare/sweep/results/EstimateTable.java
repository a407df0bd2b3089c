package dev.garrison.compare.sweep.results;

import dev.garrison.compare.output.TextTable;
import dev.garrison.core.text.Escape;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * A table of means over seeds that says what its numbers are.
 *
 * @param legend a sentence, or empty if the headings say it all
 * @param bold tells the best cells, by row and column
 */
public record EstimateTable(
    TextTable cells, EstimateStyle style, String legend, BiPredicate<Integer, Integer> bold) {
  /**
   * Returns the table without those of the named columns that are empty. No bold cell may follow
   * them.
   */
  public EstimateTable withoutEmpty(List<String> names) {
    return new EstimateTable(cells.withoutEmpty(names), style, legend, bold);
  }

  /** Formats the table. Only LaTeX includes the legend; for other formats, the caller prints it. */
  public String in(TextTable.Format format) {
    String table = cells.in(format, bold);
    if (format != TextTable.Format.LATEX || legend.isEmpty()) {
      return table;
    }
    if (style.isChosen()) {
      String row =
          "\\hline\n\\multicolumn{"
              + cells.columns().size()
              + "}{@{}l@{}}{\\footnotesize "
              + Escape.latex(legend)
              + "} \\\\\n";
      String explained =
          new StringBuilder(table).insert(table.lastIndexOf("\\end{"), row).toString();
      // Drop the outer padding, since a paper's column is narrow.
      return explained.replaceFirst("\\{(l+)}", "{@{}$1@{}}");
    }
    // A comment on the first line leaves every row where a parser expects it.
    String comment = " % " + legend.replace("±", "+/-");
    return new StringBuilder(table).insert(table.indexOf('\n'), comment).toString();
  }
}
