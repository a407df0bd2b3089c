package dev.garrison.runner.scenarios;

import static dev.garrison.data.sources.SourceTables.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.core.text.Escape;
import dev.garrison.data.sources.SourceTables;
import dev.garrison.results.votes.PackedModels;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.sources.SourceReport;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Trains by source, as a user does. */
class SourceRunsTest {
  private static final String BRIEFLY = " --model jvm-logistic --validation-share 0 --max-step 40";

  @TempDir private Path folder;

  private void write(int honest, int classes, List<String> others) throws IOException {
    SourceTables.write(folder.resolve("t.csv"), honest, classes, others);
  }

  private Outcome attempt(String options) {
    return Runs.run(
        (folder.resolve("t.csv")
                + " --label y "
                + options
                + " --no-progress"
                + (options.contains("--checkpoint-dir") ? "" : " --checkpoint-dir -"))
            .split(" +"));
  }

  private Outcome train(String options) {
    Outcome outcome = attempt(options);
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private static void assertHas(String text, String part) {
    assertTrue(text.contains(part), () -> part + " in " + text);
  }

  @Test
  @Tag("gate")
  void aLargeSourceThatSwapsLabelsIsOutvotedNamedAndCanBeLeftOut() throws IOException {
    String name = "=1+<b>(\"x\", 5%";
    write(4, 2, rows(name, 900, 2, "swapped"));
    Path run = folder.resolve("run");
    String options = "--source source --checkpoint-dir " + run + BRIEFLY.replace("max-", "until-");
    assertTrue(train(options).result("unsuspected-accuracy") > 0.85);
    RunOutcome outcome = RunOutcome.read(run);
    SourceReport report = outcome.sources().orElseThrow();
    assertEquals(List.of(name), outcome.suspectedSources());
    assertEquals(List.of(), outcome.suspects());
    assertEquals(RunOutcome.Verdict.PASSED, outcome.verdict());
    assertTrue(report.scores().get(1).pooled() < 0.5, report.toString());
    SourceReport.Entry worst = report.ranking().get(0);
    assertEquals(184, worst.heldOutRows());
    assertTrue(worst.error() > 0.85 && report.median() > 0.85, report.toString());
    assertHas(report.worstLine().orElseThrow(), "the largest error rates are \"" + name);
    assertHas(
        Files.readString(run.resolve(SourceReport.FILE)),
        "1," + Escape.csv(name) + ",716,4,swapped-labels,true");
    String page = Files.readString(run.resolve("report.html"));
    assertFalse(page.contains("+<b>"));
    assertHas(page, "The test curves include the suspects&#39; 184 of the");
    assertHas(page, "These scores include the suspects&#39; 184 of the");
    assertTrue(page.indexOf("1 looks faulty") < page.indexOf("<h2>"));
    assertEquals(page.indexOf("<h2>"), page.indexOf("<h2>Training"));
    assertHas(train(options).out(), report.scoreLines().get(1));
    Outcome without =
        Runs.run(
            (report.command().replace("garrison train ", "").replace("'", "")
                    + " --checkpoint-dir -")
                .split(" "));
    assertHas(without.out() + without.err(), "of 4 sources, 4 are consistent");
    assertFalse(without.out().contains("count in these scores"), without.out());
  }

  @Test
  @Tag("gate")
  void aSensorInFahrenheitIsSaidToSpoilTheScoresAndCanBeLeftOut() throws IOException {
    Random random = new Random(1);
    List<String> lines = new ArrayList<>(List.of("source,reference,y"));
    for (int row = 0; row < 900; row++) {
      int sensor = row % 6;
      double reference = 15 + 5 * random.nextGaussian();
      double celsius = reference + 0.4 * random.nextGaussian();
      lines.add(
          "s" + sensor + "," + reference + "," + (sensor == 2 ? 1.8 * celsius + 32 : celsius));
    }
    Files.write(folder.resolve("t.csv"), lines);
    Path run = folder.resolve("run");
    String options = "--source source --model linear-regression --f 1 --max-step 200";

    Outcome spoiled = train(options + " --checkpoint-dir " + run);
    assertHas(spoiled.out(), "\"s2\" (124 rows) differs");
    // A sixth of the rows is off by 44, which gives even the true model an r2 of about -0.07
    assertTrue(spoiled.result("r2") < 0.1, spoiled.out());
    String advice = "test rows of the source that differs count in these scores";
    assertHas(spoiled.out(), advice);
    assertHas(spoiled.out(), "exclude-sources:NAME+NAME");
    assertHas(Files.readString(run.resolve("report.html")), advice);

    Outcome mended = train("exclude-sources:s2 " + options);
    // A noise of 0.4 beside a deviation of 5 allows 0.994
    assertTrue(mended.result("r2") > 0.95, mended.out());
  }

  @Test
  @Tag("gate")
  void aSourceWithAFarHigherErrorIsNotCalledConsistent() throws IOException {
    Random random = new Random(1);
    List<String> lines = new ArrayList<>(List.of("source,sun,y"));
    for (int row = 0; row < 1600; row++) {
      double sun = random.nextDouble();
      // Three times the noise hardly lowers the agreement
      double noise = (row % 8 == 2 ? 30 : 10) * random.nextGaussian();
      lines.add("s" + row % 8 + "," + sun + "," + (1000 * sun + noise));
    }
    Files.write(folder.resolve("t.csv"), lines);
    String output = train("--source source --model linear-regression --f 1 --max-step 600").out();
    assertHas(output, "of 8 sources, 1 differs, 7 are consistent");
    assertHas(output, "\"s2\" (144 rows) differs: its held-out rmse is");
  }

  @Test
  @Tag("gate")
  void labelsInCentsSteerNeitherTheStoppingNorTheVerdict() throws IOException {
    write(6, 0, rows("bad", 900, 0, "cents"));
    Outcome outcome =
        train("--source source --model linear-regression --max-step 200 --validation-delta 20");
    assertHas(outcome.out(), "groups of sources' validation loss");
    // The noise is 2
    assertTrue(outcome.result("unsuspected-rmse") < 2.6, outcome.out());
    assertFalse(outcome.out().contains("useless"), outcome.out());
  }

  @Test
  @Tag("gate")
  void labelsInCentsDoNotSwampTheImportances() throws IOException {
    write(6, 0, rows("bad", 300, 0, "cents"));
    Path run = folder.resolve("run");
    train("--source source --model linear-regression --f 2 --max-step 200 --checkpoint-dir " + run);
    JsonObject importance =
        JsonParser.parseString(Files.readString(run.resolve("scores.json")))
            .getAsJsonObject()
            .getAsJsonObject("table")
            .getAsJsonObject("importance");
    // Shuffling a column adds twice its share of the scaled label's variance: 1 / 1.29 for a, and a
    // quarter of that for b. The tolerances allow for 180 test rows
    assertEquals(1.55, importance.get("a").getAsDouble(), 0.6, importance::toString);
    assertEquals(0.39, importance.get("b").getAsDouble(), 0.2, importance::toString);
  }

  @Test
  @Tag("gate")
  void theFullFormTakesATestFileWithoutTheColumn() throws IOException {
    write(4, 2, rows("bad", 300, 2, "swapped"));
    Path test = Files.writeString(folder.resolve("test.csv"), "a,b,y\n70,50,1\n30,50,0\n");
    Outcome outcome =
        Runs.run(
            "--dataset csv,file:%s,label:y,test-file:%s --source source --nb-workers 5 --f 2 --checkpoint-dir -%s"
                .formatted(folder.resolve("t.csv"), test, BRIEFLY)
                .split(" "));
    assertHas(outcome.out() + outcome.err(), "accuracy 1.0000 on all 2 test rows; plain pooled");
    for (String part :
        List.of(",exclude-sources:bad ", "--nb-workers 4", "--nb-decl-byz-workers 1")) {
      assertHas(outcome.out(), part);
    }
  }

  @Test
  @Tag("gate")
  void noSourceChangesAnotherWorkersModelInAnEnsemble() throws IOException {
    List<List<String>> models = new ArrayList<>();
    for (List<String> bad : List.of(rows("bad", 20, 2, "none"), rows("bad", 2000, 2, "unit"))) {
      write(8, 2, bad);
      Path run = folder.resolve("run" + models.size());
      train(
          "--source source --trainer ensemble --nb-workers 5 --max-step 5 --checkpoint-dir " + run);
      try (Checkpoint saved = new CheckpointStore(run, 1, 1).read(5).orElseThrow()) {
        models.add(
            IntStream.range(0, 5)
                .mapToObj(id ->
                    Arrays.toString(PackedModels.read(saved.parameters(), id, 5).orElseThrow()))
                .toList());
      }
    }
    assertEquals(
        4,
        IntStream.range(0, 5)
            .filter(id -> models.get(0).get(id).equals(models.get(1).get(id)))
            .count());
  }

  @Test
  @Tag("gate")
  void mixedRowsGetNoAllClear() throws IOException {
    write(4, 2, rows("bad", 300, 2, "swapped"));
    Path run = folder.resolve("run");
    assertHas(
        train("--checkpoint-dir " + run + BRIEFLY).out(),
        "no worker is judged, and bad rows are not covered; if the column source says who supplied each row, add --source source");
    assertFalse(Files.readString(run.resolve("report.html")).contains("No faulty"));
    assertEquals(
        7, RunOutcome.read(run).workers().stream().filter(worker -> !worker.wasCompared()).count());
  }

  @ParameterizedTest
  @Tag("gate")
  @ValueSource(strings = {"--partition iid", "--aggregator average", "--f 0", "--weights examples"})
  void anOptionThatVoidsTheToleranceSaysSo(String option) throws IOException {
    write(5, 2, List.of());
    assertHas(
        train("--source source " + option + BRIEFLY).out(), "not known to tolerate any bad source");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4 | ,1,2,0   | --source source                     | line 2: column source: is empty
          2 | s0,1,2,0 | --source source                     | has only 2 sources
          4 | s0,1,2,0 | --source a                          | names rows and not their sources
          4 | s0,1,2,0 | --source y                          | is the label
          4 | s0,1,2,0 | --source sauce                      | has no column
          4 | s0,1,2,0 | --source source text:source         | an input only as a category
          4 | s0,1,2,0 | --source source category:source drop:a+b | is the only input
          4 | s0,1,2,0 | --source source exclude-sources:s9  | has no source "s9"
          4 | s0,1,2,0 | exclude-sources:s0                  | name it with --source
          4 | s0,1,2,0 | --source source --f 2               | give at most 1
          4 | s0,1,2,0 | --source source --nb-workers 5      | cannot fill 5 workers
          4 | s0,1,2,0 | --source source --trainer ensemble --partition iid | hashed:true
          """)
  void badInputIsRefused(int honest, String line, String options, String message)
      throws IOException {
    write(honest, 2, List.of(line));
    Outcome outcome = attempt(options + BRIEFLY);
    assertEquals(2, outcome.status(), outcome.err());
    assertHas(outcome.err(), message);
  }
}
