package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.results.records.ProposalStats;
import dev.garrison.results.records.ProposalStatsFile;
import dev.garrison.results.suspects.Suspects;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.pages.RunPage;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom the console and the report name after whole runs. */
class SuspectRunsTest {
  private static final String ONE =
      " --nb-local-byz-workers 1 --local-attack-ids 3 --local-attack ";
  private static final String LIAR = ONE + "blind-inversion,factor:100";

  @TempDir private Path folder;

  private List<String> suspects(int status, String dir, String options) {
    return lines("suspects: ", status, folder.resolve(dir).toString(), options);
  }

  private static List<String> lines(String topic, int status, String dir, String options) {
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--dataset blobs,classes:2,clusters:2,model:jvm-logistic --nb-workers 9 --f 1 "
                    + options,
                "--checkpoint-dir",
                dir));
    assertEquals(status, outcome.status(), outcome.err());
    return outcome.out().lines().filter(line -> line.startsWith(topic)).toList();
  }

  @ParameterizedTest
  @QuickCases(1)
  @ValueSource(
      strings = {
        "median",
        "average",
        "median --participation 4",
        "median --trainer asynchronous --buffer 3",
        "majority-vote --codec sign --optimizer signum --lr 0.001",
        "median --codec rand-k",
        "median --assignment groups --pre-aggregators vote"
      })
  @Tag("gate")
  void theLiarAloneIsNamed(String defence) {
    List<String> lines = suspects(0, "run", "--until-step 24 --aggregator " + defence + LIAR);
    assertEquals(1, lines.size(), lines::toString);
    assertTrue(
        lines.get(0).startsWith("suspects: Worker 3 is opposed or oversized: "), lines::toString);
  }

  @Test
  @Tag("gate")
  void aRunSaysThatItIsTooShortToJudgeUntilItIsLongEnough() throws IOException {
    String dir = folder.toString();
    String options =
        "--lr 0.001 --aggregator median" + ONE + "blind-inversion,factor:2 --until-step ";
    String said = lines("not judged: ", 0, dir, options + 7).toString();
    assertTrue(said.contains("too short to judge any worker"), said);
    assertTrue(
        Files.readString(folder.resolve(RunPage.FILE)).contains("No worker could be judged."));
    assertEquals(List.of(), lines("not judged: ", 0, dir, options + 8));
  }

  @Test
  @Tag("gate")
  void workersThatTookPartTooRarelyAreNamedAsNotJudged() {
    String options = "--lr 0.001 --aggregator median --participation 4 --until-step 16" + LIAR;
    String said = lines("not judged: ", 0, folder.toString(), options).toString();
    assertTrue(said.matches(".*too short to judge workers \\d, \\d.*"), said);
  }

  @Test
  @Tag("gate")
  void aRunThatKeepsOnlyTheAttackerSaysWhomItExcluded() throws IOException {
    String options =
        "--lr 0.001 --aggregator krum --until-step 12 --nb-real-byz-workers 1 --byzantine-ids 5 --attack little,z:0.1";
    String line =
        "The defence excluded workers 0, 1, 2, 3, 4, 6, 7, 8 at 12 of 12 steps. It excluded worker 5 least often, at 0 of 12 steps.";
    assertEquals(List.of("excluded: " + line), lines("excluded: ", 0, folder.toString(), options));
    String page = Files.readString(folder.resolve(RunPage.FILE));
    assertTrue(page.contains("The defence excluded 8 of 9 workers at most steps."));
    assertTrue(page.contains(line));
    assertFalse(page.contains("No faulty"));
    assertEquals(
        List.of(), RunOutcome.read(folder).findings().map(Suspects::lines).orElse(List.of()));
  }

  @Test
  @Tag("gate")
  void aRuleThatOnlyWeighsDoesNotClearThoseWithoutInfluence() throws IOException {
    String options =
        "--dataset blobs,model:jvm-logistic --nb-workers 9 --f 2 --lr 0.001 --aggregator caf --max-step 100 --nb-real-byz-workers 2 --attack min-max";
    Outcome outcome = Runs.run(RunFiles.words(options, "--checkpoint-dir", folder.toString()));
    assertEquals(0, outcome.status(), outcome.err());
    String page = Files.readString(folder.resolve(RunPage.FILE));
    assertTrue(page.contains("The defence gave 2 of 9 workers little influence; 2 are unusual."));
    assertFalse(page.contains("No faulty"));
  }

  @Test
  void anAttackedRunWithoutAFolderSaysThatItNamesNobody() {
    String options = "--lr 0.001 --aggregator median --max-step 1";
    assertEquals(1, lines("not judged: ", 0, "-", options + LIAR).size());
    assertEquals(List.of(), lines("not judged: ", 0, "-", options));
  }

  @Test
  void aDivergedRunNamesWhoBrokeIt() {
    assertEquals(
        List.of(
            "suspects: Worker 5 is defective: NaN or infinity in 1 of 1 measured proposals at step 1."),
        suspects(
            3,
            "run",
            "--until-step 9 --lr 0.001 --aggregator average --nb-real-byz-workers 1 --byzantine-ids 5 --attack nan"));
  }

  @Test
  void aSilentWorkerIsAbsentAlsoInAFolderWithoutMeasurements() throws IOException {
    String line = "Worker 3 is absent: missing at 9 of 9 steps.";
    assertEquals(
        List.of("absent: " + line),
        lines(
            "absent: ",
            0,
            folder.resolve("run").toString(),
            "--until-step 9 --lr 0.001 --aggregator median" + ONE + "silent"));
    assertEquals(List.of(), RunOutcome.read(folder.resolve("run")).suspects());
    Files.delete(folder.resolve("run").resolve(ProposalStatsFile.NAME));
    String page = RunPage.of(folder.resolve("run")).orElseThrow().toString();
    for (String text :
        List.of(
            line,
            "No faulty worker was identified; 1 is absent.",
            "no record of norms",
            "<p>A careful attack stays invisible",
            "workers against steps")) {
      assertTrue(page.contains(text), text);
    }
  }

  @Test
  @Tag("gate")
  void resumingAndThreadsChangeNoRecord() throws IOException {
    String options =
        "--lr 0.001 --aggregator median --pre-aggregators nnm" + LIAR + " --until-step ";
    suspects(0, "halves", options + "11 --aggregation-threads 1");
    assertEquals(suspects(0, "whole", options + 30), suspects(0, "halves", options + 30));
    List<ProposalStats> rows = ProposalStatsFile.read(folder.resolve("whole"));
    assertEquals(4 * 9, rows.size());
    assertEquals(rows, ProposalStatsFile.read(folder.resolve("halves")));
  }
}
