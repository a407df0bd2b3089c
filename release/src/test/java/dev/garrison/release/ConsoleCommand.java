package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.testing.Outcome;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A command of a page's {@code console} block.
 *
 * @param line what the reader types
 * @param shown the output that the page shows; three dots stand for any lines, or any part of one
 * @param isShortened whether it takes fewer steps than on the page, and so may learn nothing
 */
record ConsoleCommand(String line, String shown, boolean isShortened) {
  private static final String ACCURACY = "top1-X-acc=([\\d.]+)";

  /** Splits the text of {@code console} blocks at its dollar signs. */
  static List<ConsoleCommand> parseAll(String session) {
    return Splitter.onPattern("(?m)^\\$ ")
        .omitEmptyStrings()
        .splitToStream(session)
        .map(exchange -> exchange.split("\n", 2))
        .map(parts -> new ConsoleCommand(parts[0], parts[1], false))
        .toList();
  }

  boolean runsInBackground() {
    return line.matches(".* &( done)?");
  }

  /** Compares the status and the output with what the page shows. */
  void check(Outcome outcome) {
    assertEquals(shown.contains("diverged") ? 3 : 0, outcome.status(), line + "\n" + outcome.err());
    if (line.startsWith("garrison ")) {
      assertFalse(outcome.err().matches("(?s).*(WARNING: |I0000).*"), outcome.err());
    }
    if (!isShortened && outcome.out().startsWith("chosen: --")) {
      assertFalse(outcome.out().contains("does not beat the"), line + "\n" + outcome.out());
    }
    if (!shown.isEmpty()) {
      assertShown(outcome.out());
    }
  }

  /** Also checks that training warns of nothing. The verdict on a model is no such warning. */
  void checkWithoutWarnings(Outcome outcome) {
    check(outcome);
    if (line.matches("(bin/)?garrison train .*")) {
      assertFalse(outcome.err().contains("warn: "), line + "\n" + outcome.err());
    }
  }

  private void assertShown(String printed) {
    String pattern =
        shown
            .replaceAll(ACCURACY, "top1-X-acc=…")
            .lines()
            .map(ConsoleCommand::patternOfLine)
            .collect(Collectors.joining());
    assertTrue(printed.matches(pattern), line + "\nprinted:\n" + printed + "shown:\n" + shown);
    for (String text : Desk.all(ACCURACY, shown)) {
      double promised = Double.parseDouble(text);
      // Another processor rounds otherwise, which matters more the worse a run does
      assertEquals(
          promised,
          Double.parseDouble(Desk.all(ACCURACY, printed).get(0)),
          0.01 + (1 - promised) / 4,
          printed);
    }
  }

  private static String patternOfLine(String shownLine) {
    if (shownLine.equals("…")) {
      return "(?:.*\\n)*?";
    }
    return Splitter.on('…')
        .splitToStream(shownLine)
        .map(Pattern::quote)
        .collect(Collectors.joining(".*", "", "\\n"));
  }
}
