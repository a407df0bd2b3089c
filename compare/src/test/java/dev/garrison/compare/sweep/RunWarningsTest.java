package dev.garrison.compare.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.redteam.RedTeam;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunWarningsTest {
  /** Only a run that has begun gives it, and only under an attack. */
  private static final Pattern SKIPPED = Pattern.compile("step \\d+ is skipped");

  @TempDir private Path folder;

  @Test
  void warningsThatDifferOnlyInNumbersAreOneButNamesKeepTheirDigits() {
    RunWarnings warnings = new RunWarnings();
    warnings.addLine("a", "info: no warning");
    warnings.addLine("a", "warn: the loss rose to 1.5e-3 at step 7");
    warnings.addLine("b", "warn: the loss rose to -20 at step 12");
    warnings.addLine("b", "warn: rule-1 keeps a row");
    warnings.addLine("", "warn: rule-2 keeps a row");
    assertEquals(
        List.of(
            "the loss rose to 1.5e-3 at step 7 (first in: a)",
            "rule-1 keeps a row (first in: b)",
            "rule-2 keeps a row"),
        warnings.all().stream().map(RunWarnings.Warning::sentence).toList());
  }

  /** The second command finds all runs done. */
  private void assertShownOnceByTwoCommands(Outcome.Program command, Path report)
      throws IOException {
    for (int repetition = 0; repetition < 2; repetition++) {
      Outcome outcome = Outcome.of(command);
      assertEquals(0, outcome.status(), outcome.err());
      assertEquals(1, SKIPPED.matcher(outcome.err()).results().count(), outcome.err());
      assertEquals(1, SKIPPED.matcher(Files.readString(report)).results().count());
    }
  }

  @Test
  @Tag("gate")
  void aRedTeamShowsThemOnceOnTheConsoleAndInItsReport() throws IOException {
    String words =
        "--dataset blobs --model jvm-logistic --nb-workers 3 --f 1 --aggregator median --max-step 2"
            + " --attacks none,garbage --seeds 2 --no-control --processes 1 --report-dir "
            + folder;
    assertShownOnceByTwoCommands(
        () -> RedTeam.run(new StopSignal(), words.split(" ", -1)), folder.resolve("redteam.html"));
  }

  /** It takes some seconds, since a sweep's runs have a process of their own. */
  @Test
  @Tag("gate")
  @Tag("process")
  void aSweepShowsThemOnceOnTheConsoleAndInItsReport() throws IOException {
    Path grid =
        Files.writeString(
            folder.resolve("grid.json"),
            """
            {"experiment": {"name": "blobs", "model": "jvm-logistic"}, "aggregator": "median",
             "nb-workers": 3, "nb-decl-byz-workers": 1, "attack": "silent", "max-step": 2, "seeds": 2}
            """);
    String[] words = {grid.toString(), "--dir", folder.toString(), "--processes", "1"};
    assertShownOnceByTwoCommands(
        () -> Sweep.run(new StopSignal(), words), folder.resolve("grid/report.html"));
  }
}
