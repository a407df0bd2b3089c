package dev.garrison.core.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class EscapeTest {
  @Test
  void csvDefusesFormulasAndKeepsNumbers() {
    for (String formula : List.of("=1+1", "+A1", "-2+3", "@SUM(A1)", " =1")) {
      assertEquals("'" + formula, Escape.csv(formula));
    }
    for (String plain : List.of("-1", "+1", "-1.5e-3", "-inf", "-", "+", "<=50K", "a b", "")) {
      assertEquals(plain, Escape.csv(plain));
    }
    assertEquals("\"a,\"\"b\",\"c\nd\",\"e;=1\"", Escape.csvRow(List.of("a,\"b", "c\nd", "e;=1")));
    assertEquals("\"\"", Escape.csvRow(List.of("")));
  }

  @Test
  void markdownHasNoMarkup() {
    assertEquals(
        "\\[1\\] &lt;b&gt; \\*a\\* \\_b\\_ c_d \\\\\\| &amp;lt; e",
        Escape.markdown("[1] <b> *a* _b_ c_d \\| &lt;\r\ne"));
  }

  @Test
  void latexHasNoCommands() {
    assertEquals("{[}1] 5\\% \\textbackslash{}b\\{ -{}-c  d", Escape.latex("[1] 5% \\b{ --c\n\nd"));
    assertEquals(" {*}a", Escape.latex(" *a"));
  }

  @Test
  void latexGetsFormulasForGreekLettersAndSigns() {
    assertEquals("$\\beta$${}_1$ $\\leq$ 0.9, Rényi", Escape.latex("β₁ ≤ 0.9, Re\u0301nyi"));
  }
}
