package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.cli.Request;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.RunResult;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A run that did not do its work says so in its status, its result line and its files. */
@Timeout(600)
class DegradedRunsTest {
  private static final String TINY =
      "--experiment logreg --no-progress --summary-dir - --evaluation-delta 100";
  private static final String KRUM =
      " --lr 0.001 --aggregator krum --nb-workers 5 --f 1 --until-step ";
  private static final String SILENT = " --nb-real-byz-workers 1 --attack silent";

  @TempDir private Path dir;

  private String[] words(String name, String options) {
    return RunFiles.words(TINY + options + " --checkpoint-dir " + dir.resolve(name));
  }

  private Outcome run(String options) {
    return Runs.run(words("run", options));
  }

  private Optional<String> recorded() {
    return Degradation.of(SavedRun.read(dir.resolve("run"))).map(found -> found.kind().label());
  }

  private void assertDegraded(String kind, String why, Outcome outcome) throws IOException {
    assertEquals(3, outcome.status(), outcome.err());
    assertTrue(outcome.out().contains(" degraded=" + kind + " dir="), outcome.out());
    assertTrue(outcome.err().contains("error: " + why), outcome.err());
    assertEquals(Optional.of(kind), recorded());
    assertTrue(Files.readString(dir.resolve("run/report.html")).contains(why));
  }

  private static String peers() throws IOException {
    int[] ports = FreePorts.take(2);
    return " --trainer peer-to-peer,graph:complete --insecure --peers {\"peers\":[\"127.0.0.1:%d\",\"127.0.0.1:%d\"]}"
        .formatted(ports[0], ports[1]);
  }

  @Test
  @Tag("gate")
  void skippedStepsCountAcrossResumesUntilTheyAreNoLongerTheMajority() throws IOException {
    assertDegraded("skipped", "every step was skipped", run(KRUM + 3 + SILENT));
    assertDegraded("skipped", "3 of 5 steps were skipped", run(KRUM + "5 --resume-with-changes"));
    assertDegraded("skipped", "3 of 5 steps were skipped", run(KRUM + 5));

    Outcome half = run(KRUM + 6);
    assertEquals(0, half.status(), half.err());
    assertFalse(half.out().contains("degraded"), half.out());
    assertEquals(Optional.empty(), recorded());
  }

  @Test
  void kardamMayRejectMostStepsOfAHealthyRun() {
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--model jvm-logistic --trainer asynchronous --pre-aggregators kardam --aggregator average --nb-workers 12 --f 1 --buffer 3 --lr 0.1 --max-step 40 --evaluation-period -1 --checkpoint-dir - --no-progress"));
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.result("skipped") > 20, outcome.out());
  }

  @Test
  void aDivergenceIsRecorded() {
    assertEquals(
        3,
        run(" --lr 0.001 --aggregator average --nb-workers 3 --nb-real-byz-workers 1 --attack nan")
            .status());
    assertEquals(Optional.of("diverged"), recorded());
  }

  @Test
  @Tag("gate")
  void aPeerWhoseNeighbourHasFinishedGivesUpOrEndsAlone() throws IOException {
    String peers = peers();
    Request.Run other =
        (Request.Run)
            Request.parse(words("other", peers + " --node 0 --swap-timeout 60 --until-step 2"))
                .action();
    CompletableFuture<RunResult> neighbour =
        CompletableFuture.supplyAsync(() -> Training.run(other.config()));
    Outcome together = run(peers + " --node 1 --swap-timeout 60 --until-step 2");
    assertEquals(0, together.status());
    assertTrue(together.out().contains(", waiting for neighbours "), together.out());
    assertEquals(Optional.empty(), neighbour.join().degraded());

    String later = peers + " --node 1 --swap-timeout 0.01 --until-step 5";
    Outcome limited = run(later + " --max-wait 1");
    assertEquals(1, limited.status(), limited.err());
    assertTrue(limited.err().contains("--max-wait: gave up after "), limited.err());

    assertDegraded("alone", "this peer ended alone, after 3 rounds", run(later));
    assertDegraded("alone", "this peer ended alone, after 3 rounds", run(later));
  }

  @Test
  void aStoppedRunExportsNothingUntilItsPrintedCommandHasFinishedIt() throws IOException {
    StopSignal stop = new StopSignal();
    stop.ask();
    Path export = dir.resolve("export");
    Path predictions = dir.resolve("predictions.csv");
    String options = " --lr 0.001 --aggregator average --nb-workers 3 --max-step ";
    assertEquals(0, run(options + 2).status());

    String outputs = " --export-dir " + export + " --predictions " + predictions;
    Outcome stopped = Runs.run(stop, words("run", options + 3 + outputs));

    assertEquals(143, stopped.status(), stopped.err());
    assertTrue(stopped.out().contains("stopped at 2 of 5"), stopped.out());
    for (String file : List.of("report.html", "outcome.json")) {
      assertTrue(Files.readString(dir.resolve("run").resolve(file)).contains("stopped at 2 of 5"));
    }
    assertEquals(RunOutcome.Verdict.UNKNOWN, RunOutcome.read(dir.resolve("run")).verdict());
    assertFalse(Files.exists(export));
    assertFalse(Files.exists(predictions));

    String prefix = "resume: garrison resume ";
    String command =
        stopped.out().lines().filter(line -> line.startsWith(prefix)).findFirst().orElseThrow();
    Outcome resumed = Runs.run(RunFiles.words(command.substring(prefix.length())));

    assertEquals(0, resumed.status(), resumed.err());
    assertTrue(resumed.out().contains("result: step=5 "), resumed.out());
    assertEquals(Optional.empty(), recorded());
    assertTrue(Files.exists(export) && Files.exists(predictions));
  }

  @Test
  void aRunOrAPeerThatIsStoppedBeforeItsFirstStepExportsNothing() throws IOException {
    StopSignal stop = new StopSignal();
    stop.ask();
    Path export = dir.resolve("export");
    for (String options :
        List.of(" --lr 0.001 --aggregator average --nb-workers 3", peers() + " --node 1")) {
      Outcome outcome =
          Runs.run(
              stop, words("run", options + " --overwrite --max-step 9 --export-dir " + export));

      assertEquals(143, outcome.status(), outcome.err());
      assertTrue(outcome.out().contains("stopped at 0 of 9"), outcome.out());
      assertFalse(Files.exists(export));
    }
  }

  @Test
  void aPeerThatIsStoppedWhileItWaitsNeverStarted() throws IOException {
    StopSignal stop = new StopSignal();
    stop.ask();
    assertDegraded(
        "never-started",
        "it was stopped before it made a step",
        Runs.run(stop, words("run", peers() + " --node 1 --max-step 0")));
  }
}
