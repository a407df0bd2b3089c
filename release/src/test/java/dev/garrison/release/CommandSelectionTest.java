package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.testing.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandSelectionTest {
  @Test
  void aCommandRunsAfterWhatItMayNeedAndWithoutOtherRuns() {
    String page =
        """
        $ cp a b
        $ garrison train --max-step 300 --checkpoint-dir runs/first
        $ garrison train --max-step 300 --checkpoint-dir runs/other
        $ garrison train --from runs/first --checkpoint-dir runs/second
        $ garrison redteam --max-step 300
        $ garrison predict runs/second --wanted
        $ cp b c
        """;
    assertEquals(
        List.of(
            "cp a b",
            "garrison train --max-step 300 --checkpoint-dir runs/first",
            "garrison train --from runs/first --checkpoint-dir runs/second",
            "garrison predict runs/second --wanted"),
        selectedLines(page));
  }

  @Test
  void aShellCommandThatShowsSomethingNeedsAllBeforeItAndNothingNeedsIt() {
    String check = "$ garrison predict a --output b\n$ head b\nyes\n";
    assertEquals(
        List.of("garrison predict a --output b", "head b --wanted"),
        selectedLines(check.replace("head b", "head b --wanted")));
    assertEquals(
        List.of("garrison plot --wanted"), selectedLines(check + "$ garrison plot --wanted\n"));
  }

  @Test
  void aQueryNeedsTheSweepOfItsGrid() {
    assertEquals(
        List.of("garrison sweep a.json", "garrison sweep query a.json --wanted"),
        selectedLines(
            """
            $ garrison sweep a.json
            $ garrison sweep b.json
            $ garrison sweep query a.json --worst attack
            $ garrison sweep query a.json --wanted
            """));
  }

  @Test
  void nothingRunsForAPageWithoutAWantedCommand() {
    assertEquals(List.of(), selectedLines("$ garrison site join a &\n$ garrison train\n"));
  }

  @Test
  void aSiteInTheBackgroundGetsItsServerAndTheOtherSites() {
    String page =
        """
        $ garrison site join a --wanted > a.log 2>&1 &
        $ for s in b c; do garrison site join $s > $s.log 2>&1 & done
        $ garrison train --sites fed --max-step 300
        $ garrison site list
        """;
    assertEquals(
        page.lines().limit(3).map(line -> line.substring(2)).toList(), selectedLines(page));
  }

  @Test
  void aShortenedRunNeedsTheShownWordsAndTheStatusButNoAccuracy() {
    ConsoleCommand command =
        select("$ garrison train --wanted --max-step 300\n…\nresult: step=300 top1-X-acc=0.97 …\n")
            .get(0);
    assertEquals("garrison train --wanted --max-step 10", command.line());

    String printed = "chosen: --f 1\nit does not beat the\nresult: step=10 top1-X-acc=0.1 loss=2\n";
    command.check(new Outcome(0, printed, ""));
    assertThrows(AssertionError.class, () -> command.check(new Outcome(2, printed, "")));
    String renamed = printed.replace("top1-X-acc", "accuracy");
    assertThrows(AssertionError.class, () -> command.check(new Outcome(0, renamed, "")));
  }

  @Test
  void aShortenedAdviseGetsTimeForABusyMachine() {
    assertEquals(
        List.of("garrison advise --wanted --max-step 10 --budget 30m"),
        selectedLines("$ garrison advise --wanted --max-step 100\n"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "$ garrison train --wanted --max-step 300\nsuspects: Worker 3\n",
        "$ garrison redteam --wanted --max-step 300 --require 0.5\n",
        "$ garrison train --wanted --max-step 300 --sites fed\n",
        "$ garrison train --wanted --max-step 300 --keeps-length\n",
        "$ garrison train --wanted --max-step 5\nresult: step=5\n"
      })
  void aRunWhoseLengthMayMatterStaysAsWritten(String page) {
    assertEquals(ConsoleCommand.parseAll(page), select(page));
  }

  private static List<ConsoleCommand> select(String page) {
    return CommandSelection.select(
        ConsoleCommand.parseAll(page),
        command -> command.line().contains("--wanted"),
        command -> !command.line().contains("--keeps-length"));
  }

  private static List<String> selectedLines(String page) {
    return select(page).stream().map(ConsoleCommand::line).toList();
  }
}
