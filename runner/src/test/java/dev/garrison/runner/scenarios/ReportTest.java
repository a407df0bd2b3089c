package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.results.scores.ClassScores;
import dev.garrison.runner.pages.RunPage;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run's page, and the lines that lead to it. */
class ReportTest {
  @TempDir private Path folder;

  /** Returns the page without its pictures. */
  private String report(int status, String options, String... more) throws IOException {
    Path dir = folder.resolve("run");
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--nb-workers 9 --max-step 20 --checkpoint-dir " + dir + " " + options, more));
    assertEquals(status, outcome.status(), outcome.err());
    Path page = dir.resolve("report.html");
    assertTrue(outcome.out().endsWith("report: " + page + "\n" + outcome.lastLine() + "\n"));
    assertTrue(outcome.lastLine().startsWith(status == 0 ? "result: " : "stopped: "));
    return Files.readString(page).replaceAll("base64,[^\"]*", "");
  }

  @Test
  void itLeadsWithTheResultAndTheTraining() throws IOException {
    String page =
        report(
            0,
            "--dataset linreg --lr 0.001 --aggregator multi-krum --f 2 --nb-real-byz-workers 2 --byzantine-ids 3,7 --attack reverse");
    String top = page.substring(page.indexOf("<main>"), page.indexOf("<h2>"));
    assertTrue(top.matches("(?s)<main>\n<p class=\"lead.*Test RMSE .* Test loss .*"), top);
    assertTrue(top.contains("2 of 9 workers look faulty"), top);
    List<String> sections = List.of(page.split("<h2>", -1));
    assertTrue(sections.get(1).startsWith("Training</h2>"), page);
    String findings = sections.get(2);
    assertTrue(findings.contains("Workers 3, 7 are opposed or oversized: proposals up to"), page);
    assertTrue(findings.contains("excluded at 20 of 20 steps"), page);
    assertTrue(page.contains("<code>garrison train --"), page);
    assertTrue(findings.contains("simulated in workers 3, 7."), page);
    for (String absent :
        List.of(":unset", "datagrams", "malformed", "classSizes", "regularize", "per class")) {
      assertFalse(page.contains(absent), absent);
    }
  }

  @Test
  @NeedsFonts
  void itsFirstSectionShowsTheLearningCurve() throws IOException {
    String page = report(0, "--dataset linreg --lr 0.001 --aggregator multi-krum --f 2");
    String firstSection = page.split("<h2>", -1)[1];
    assertTrue(firstSection.matches("(?s)Training</h2>.*<img alt=\"loss\".*"), page);
  }

  @Test
  void aDivergedRunDoesNotShowAnEarlierScoreAsItsResult() throws IOException {
    String page =
        report(
            3,
            "--dataset logreg --lr 0.001 --aggregator average --nb-real-byz-workers 1 --attack nan");
    assertTrue(
        page.contains("<main>\n<p class=\"lead alarm\">The model diverged at step 1."), page);
    assertFalse(page.contains("Test accuracy"), page);
  }

  @Test
  void scoresPerClassAgreeWithThePredictions() throws IOException {
    List<String> names = List.of("<b>ant", "bee", "cat");
    SplittableRandom random = new SplittableRandom(1);
    StringBuilder table = new StringBuilder("size,kind\n");
    for (int row = 0; row < 400; row++) {
      table
          .append(row % 3 + random.nextGaussian())
          .append(',')
          .append(names.get(row % 3))
          .append('\n');
    }
    Path file = Files.writeString(folder.resolve("animals.csv"), table);
    Path predictions = folder.resolve("predictions.csv");
    String page =
        report(
            0,
            "--aggregator median --lr 1 --dataset",
            "csv,label:kind,eval-batch-size:7,file:" + file,
            "--predictions",
            predictions.toString());

    List<String> rows = Files.readAllLines(predictions);
    for (int k = 0; k < names.size(); k++) {
      long examples = count(rows, k + ",.");
      double precision = (double) count(rows, k + "," + k) / count(rows, ".," + k);
      double recall = (double) count(rows, k + "," + k) / examples;
      String row =
          String.format(
              Locale.ROOT,
              ">%s</th><td>%d</td><td>%.4f</td><td>%.4f</td><td>%.4f</td>",
              names.get(k).replace("<b>", "&lt;b&gt;"),
              examples,
              precision,
              recall,
              2 / (1 / precision + 1 / recall));
      assertTrue(page.contains(row), row + page);
    }

    Files.writeString(folder.resolve("run").resolve(ClassScores.FILE), "{\"format\": 2}");
    assertTrue(
        RunPage.of(folder.resolve("run")).orElseThrow().toString().contains("upgrade Garrison"));
  }

  private static long count(List<String> rows, String targetAndPrediction) {
    return rows.stream().filter(row -> row.matches("\\d+," + targetAndPrediction + ",.*")).count();
  }

  @Test
  void withoutArgumentsTheRunnerShowsAnExample() {
    Outcome outcome = Runs.run();
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains("Examples:"), outcome.err());
  }
}
