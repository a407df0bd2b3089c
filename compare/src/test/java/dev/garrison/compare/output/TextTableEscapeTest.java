package dev.garrison.compare.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.junit.jupiter.api.Test;

class TextTableEscapeTest {
  @Test
  void labelsStayTextAndEstimatesStayAsTheyAre() {
    TextTable table =
        new TextTable(
            List.of("label", "mean"),
            List.of(List.of("=1+1", "-0.5 ± 0.1"), List.of("[1] <b>x</b>", "-2 [-3, -1]")));
    assertEquals(
        "label,mean\n'=1+1,-0.5 ± 0.1\n[1] <b>x</b>,\"-2 [-3, -1]\"\n",
        table.in(TextTable.Format.CSV));
    assertTrue(
        table
            .in(TextTable.Format.MARKDOWN)
            .endsWith("| \\[1\\] &lt;b&gt;x&lt;/b&gt; | -2 [-3, -1] |\n"));
    assertTrue(table.in(TextTable.Format.LATEX).contains("\\\\\n{[}1] $<$b$>$x$<$/b$>$ & "));
  }

  @Test
  void anyLabelIsOneCell() throws IOException {
    Random random = new Random(1);
    String signs = "a1 =@,;\"\\|&<[\r\n\t";
    for (int trial = 0; trial < 500; trial++) {
      String label =
          random
              .ints(random.nextInt(7), 0, signs.length())
              .mapToObj(k -> signs.substring(k, k + 1))
              .collect(Collectors.joining());
      TextTable table = new TextTable(List.of(label, "b"), List.of());
      assertEquals(
          List.of((label.matches("(?s)\\s*[=@].*") ? "'" : "") + label, "b"),
          CSVFormat.RFC4180
              .parse(new StringReader(table.in(TextTable.Format.CSV)))
              .getRecords()
              .get(0)
              .toList());
      assertEquals(
          "|||\n|||\n", table.in(TextTable.Format.MARKDOWN).replaceAll("\\\\.|[^|<\\[\r\n]", ""));
      assertEquals("\n&\n\n\n", table.in(TextTable.Format.LATEX).replaceAll("\\\\.|[^&\r\n]", ""));
    }
  }
}
