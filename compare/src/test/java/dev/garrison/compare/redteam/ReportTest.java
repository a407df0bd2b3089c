package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.testing.NeedsFonts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {
  private static final DefenceText DEFENCE = new DefenceText("nnm + median", "n = 7, f = 2");

  @TempDir private Path folder;

  private final Findings findings =
      Trials.findings(
          Row.of(
              List.of("none", "own<b>,z:1"),
              List.of(
                  new Trial(new TrialKey("none", 1), 1.0 / 3, 0.75, false, 0, 2.25),
                  new Trial(new TrialKey("none", 2), 0.5, 0.5, false, 7, 1),
                  Trials.diverged("own<b>,z:1", 1))),
          ImmutableList.of(1L, 2L),
          4,
          0.4,
          Targets.NONE);

  private Report report(String command) {
    Standings.Entry own = new Standings.Entry("own", "nnm + median", "--lr 1", "1", findings);
    return new Report(
        new Standings(own, Optional.empty(), false, List.of(), List.of()),
        command,
        DEFENCE,
        Map.of("none", "nothing", "own<b>,z:1", "sends <b>"),
        List.of());
  }

  @Test
  void writesEveryRunAndEveryAttackForOtherPrograms() {
    assertEquals(
        """
        attack,seed,final,best,diverged,skipped,seconds
        none,1,0.3333333333333333,0.75,0,0,2.250
        none,2,0.5,0.5,0,7,1.000
        "own<b>,z:1",1,0.0,0.0,1,0,0.500
        """,
        CsvTables.runs(findings.trials()));
    assertEquals(
        """
        attack,seeds,mean,sd,worst,greatest,best,diverged,skipped,seconds
        none,2,0.416667,0.117851,0.3333333333333333,0.5,0.625000,0,7,1.625
        "own<b>,z:1",1,0.000000,,0.0,0.0,0.000000,1,0,0.500
        """,
        CsvTables.attacks(findings.rows()));
  }

  @Test
  void readsItsOwnRuns() {
    String text = CsvTables.runs(findings.trials());
    assertEquals(findings.trials(), CsvTables.readRuns(text));
    assertEquals(findings.trials(), CsvTables.readRuns(text + "none,3,0.5"), "half a line is none");
    String quoted = "a \"b\",c:1,2";
    assertEquals(
        List.of(Trials.of(quoted, -3, 0.1)),
        CsvTables.readRuns(CsvTables.runs(List.of(Trials.of(quoted, -3, 0.1)))));
    assertThrows(IllegalArgumentException.class, () -> CsvTables.readRuns("attack,seed\n"));
    assertThrows(IllegalArgumentException.class, () -> CsvTables.readRuns(text + "none,3,0.5\n"));
  }

  @Test
  void thePageNeedsNoOtherFileAndTakesNamesForText() {
    String page =
        Page.html(report("bin/redteam --attacks 'own<b>,z:1'"), Optional.of(new byte[] {1, 2}));
    assertFalse(page.contains("<b>"), page);
    assertFalse(page.contains("http:") || page.contains("https:"), page);
    assertTrue(page.contains("src=\"data:image/svg+xml;base64,AQI=\""), page);
    assertTrue(
        page.contains("<code>garrison redteam --attacks &#39;own&lt;b&gt;,z:1&#39;</code>"), page);
    for (String part :
        List.of(
            "is 0.4167 without an attack, and 0.0000 under its worst attack, own&lt;b&gt;,z:1.",
            "3 of 4 runs were done.",
            "<h2>The final accuracy by attack and seed</h2>\n<div class=\"wide\" tabindex=\"0\"><img",
            "Required: 0.4000; below are own&lt;b&gt;,z:1 0.0000; none 0.3333.",
            "none <small>nothing</small></th><td>0.4167</td><td>skipped 7</td>"
                + "<td></td><td>0.1179</td><td>0.3333 (1)</td><td>0.5000</td><td>0.6250</td>"
                + "<td>1.6</td></tr>",
            "sends &lt;b&gt;</small></th><td>0.0000</td><td>diverged 1/1, 1 of 2 seeds</td><td>-0.3333</td>")) {
      assertTrue(page.contains(part), part + " in " + page);
    }
    assertTrue(
        page.contains("<h1>Attacks against nnm + median</h1><main>\n<p>n = 7, f = 2</p>"), page);
  }

  @Test
  void withoutAPictureTheRestIsThere() {
    String page = Page.html(report("bin/redteam"), Optional.empty());
    assertFalse(page.contains("<img"), page);
    assertTrue(page.contains("<th scope=\"row\">none <small>"), page);
  }

  @Test
  @NeedsFonts
  void replacesAnEarlierReportAndLeavesNothingElse() throws IOException {
    Report report = report("bin/redteam");
    report.write(folder, warning -> {});
    report.write(folder, warning -> {});
    try (Stream<Path> files = Files.list(folder)) {
      assertEquals(
          List.of(
              "redteam-attacks.csv",
              "redteam-scores.csv",
              "redteam-scores.json",
              "redteam-verdict.csv",
              "redteam.csv",
              "redteam.html",
              "redteam.png",
              "redteam.svg"),
          files.map(file -> file.getFileName().toString()).sorted().toList());
    }
  }
}
