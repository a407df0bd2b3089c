package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole runs, small ones: what they print, leave behind and end with. */
class RunTest {
  @TempDir private Path folder;

  private Outcome run(String text, Path dir) {
    return Runs.run(RunFiles.words(text, "--checkpoint-dir", dir.toString(), "--no-progress"));
  }

  private List<String> files(Path dir) throws IOException {
    try (Stream<Path> all = Files.walk(dir)) {
      return all.filter(Files::isRegularFile)
          .map(file -> dir.relativize(file).toString())
          .map(name -> name.replaceAll("tfevents.*", "tfevents"))
          .sorted()
          .toList();
    }
  }

  @Test
  @Tag("long")
  void multiKrumWithstandsWhatRuinsTheAverage() {
    String attacked =
        "--experiment digits,model:mlp --nb-workers 11 --nb-decl-byz-workers 2"
            + " --nb-real-byz-workers 2 --attack reverse --learning-rate fixed,initial-rate:0.1"
            + " --max-step 600 --checkpoint-dir - --no-progress --aggregator ";

    Outcome krum = Runs.run(RunFiles.words(attacked + "multi-krum"));
    Outcome average = Runs.run(RunFiles.words(attacked + "average"));

    assertEquals(0, krum.status(), krum.err());
    assertTrue(krum.result("top1-X-acc") > 0.85, krum.out());
    assertFalse(krum.out().contains("dir="), krum.out());
    assertTrue(
        average.status() == 3 || average.result("top1-X-acc") < 0.3, average.out() + average.err());
  }

  @Test
  @NeedsFonts
  void aRunLeavesItsWholeStoryInItsFolder() throws IOException {
    Path dir = folder.resolve("run");
    Outcome outcome =
        run(
            "--experiment logreg --lr 0.001 --aggregator krum --nb-workers 5 --nb-decl-byz-workers 1"
                + " --max-step 30 --evaluation-delta 10 --seed 3",
            dir);

    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(
        outcome
            .lastLine()
            .matches(
                "result: step=30 top1-X-acc=0\\.\\d{4} loss=\\d+\\.\\d{4} steps-per-s=\\d+\\.\\d+"
                    + " baseline-accuracy=\\S+ balanced-accuracy=\\S+ auc=\\S+ average-precision=\\S+"
                    + "( useless=1)? dir=.*/run"),
        outcome.lastLine());
    assertEquals(
        List.of(
            ".lock",
            "checkpoint",
            "classes.json",
            "digests.json",
            "eval",
            "events.out.tfevents",
            "metrics.csv",
            "model.ckpt-0.data-00000-of-00001",
            "model.ckpt-0.index",
            "model.ckpt-30.data-00000-of-00001",
            "model.ckpt-30.index",
            "model.pb",
            "outcome.json",
            "plots/accuracy.png",
            "plots/accuracy.svg",
            "plots/loss.png",
            "plots/loss.svg",
            "proposal-stats.csv",
            "report.html",
            "run.json",
            "schema.json",
            "scores.json",
            "workers.csv"),
        files(dir));
    List<String> evaluations = Files.readAllLines(dir.resolve("eval"));
    assertEquals(4, evaluations.size(), evaluations.toString());
    assertTrue(
        evaluations
            .get(3)
            .matches("\\d+\\.\\d+\t30\ttop1-X-acc:[0-9.]+\tloss:[0-9.]+(\t[a-z0-9-]+:[0-9.]+)+"),
        evaluations.get(3));
    List<String> metrics = Files.readAllLines(dir.resolve("metrics.csv"));
    assertEquals(31, metrics.size());
    // Krum picks one row of five.
    assertEquals(4, metrics.get(30).split(",", -1)[11].split(" ", -1).length, metrics.get(30));
    JsonObject run =
        JsonParser.parseString(Files.readString(dir.resolve("run.json"))).getAsJsonObject();
    assertEquals(3, run.getAsJsonObject("identity").get("seed").getAsLong());
    assertEquals("2.18.0", run.getAsJsonObject("machine").get("tensorflow").getAsString());
  }

  @Test
  void aRunWithoutAFolderLeavesNothing() throws IOException {
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--experiment logreg --lr 0.001 --aggregator average --nb-workers 3 --max-step 5"
                    + " --checkpoint-dir - --no-progress --evaluation-file "
                    + folder.resolve("deep/eval")));

    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(List.of("deep/eval"), files(folder));
  }

  @Test
  @Tag("gate")
  void theNumberOfAggregationThreadsDoesNotChangeABit() throws IOException {
    String text =
        "--experiment digits,model:mlp,batch-size:8 --pre-aggregators clipping,threshold:1"
            + " --lr 0.001 --aggregator trimmed-mean --nb-workers 7 --nb-decl-byz-workers 2"
            + " --nb-real-byz-workers 2 --attack little --worker-momentum 0.9 --max-step 12"
            + " --summary-dir - --aggregation-threads ";
    Path one = folder.resolve("one");
    Path seven = folder.resolve("seven");

    assertEquals(0, run(text + 1, one).status());
    assertEquals(0, run(text + 7, seven).status());

    assertArrayEquals(RunFiles.parameters(one, 12), RunFiles.parameters(seven, 12));
  }

  @Test
  @Tag("long")
  void dropoutDrawsTheSameInARunThatWasResumed() throws IOException {
    String text =
        "--experiment digits,model:torchnet,batch-size:2 --lr 0.001 --aggregator average --nb-workers 3"
            + " --evaluation-period -1 --summary-dir - --max-step ";
    Path whole = folder.resolve("whole");
    Path halves = folder.resolve("halves");

    assertEquals(0, run(text + 4, whole).status());
    assertEquals(0, run(text + 2, halves).status());
    assertEquals(0, run(text + 2, halves).status());

    assertArrayEquals(RunFiles.parameters(whole, 4), RunFiles.parameters(halves, 4));
  }

  @Test
  @Tag("gate")
  void anotherSeedGivesOtherParameters() throws IOException {
    String text =
        "--experiment logreg --lr 0.001 --aggregator average --nb-workers 3 --max-step 3 --summary-dir -";
    assertEquals(0, run(text + " --seed 1", folder.resolve("a")).status());
    assertEquals(0, run(text + " --seed 2", folder.resolve("b")).status());
    assertNotEquals(
        -1,
        java.util.Arrays.mismatch(
            RunFiles.parameters(folder.resolve("a"), 3),
            RunFiles.parameters(folder.resolve("b"), 3)));
  }

  @Test
  void aRequestToStopEndsTheRunInOrder() throws IOException {
    Path dir = folder.resolve("stopped");
    StopSignal stop = new StopSignal();
    Thread asker =
        new Thread(() -> {
          // Once there are metrics, the run is on its way.
          while (!Files.exists(dir.resolve("metrics.csv"))) {
            Thread.onSpinWait();
          }
          stop.ask();
        });
    asker.start();
    Outcome outcome =
        Runs.run(
            stop,
            RunFiles.words(
                "--experiment logreg --lr 0.001 --aggregator average --nb-workers 3 --max-step 0"
                    + " --no-progress --checkpoint-dir "
                    + dir));

    assertEquals(0, outcome.status(), outcome.err());
    long step = (long) outcome.result("step");
    assertTrue(Files.exists(dir.resolve("model.ckpt-" + step + ".index")), files(dir).toString());
    assertTrue(
        Files.readString(dir.resolve("eval")).contains("\t" + step + "\ttop1-X-acc:"),
        "step " + step);
  }

  @Test
  void stepsWithTooFewProposalsAreSkippedAndSaidSo() {
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--experiment logreg --lr 0.001 --aggregator krum --nb-workers 5 --nb-decl-byz-workers 1"
                    + " --nb-real-byz-workers 1 --attack silent --max-step 7 --checkpoint-dir -"
                    + " --no-progress"));

    assertEquals(3, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains("error: every step was skipped"), outcome.err());
    assertEquals(7, outcome.result("skipped"));
    assertTrue(
        outcome
            .err()
            .contains(
                "step 1 is skipped, like any later one with this cause: krum: needs n >= 2f + 3, got n=4 usable"),
        outcome.err());
  }

  @Test
  void whatCameOfEveryWorkersProposalsIsInTheRunsFolder() throws IOException {
    Path dir = folder.resolve("run");
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--experiment logreg --lr 0.001 --aggregator median --nb-workers 5 --nb-decl-byz-workers 1"
                    + " --nb-real-byz-workers 1 --byzantine-ids 3 --attack garbage --max-step 14"
                    + " --no-progress --checkpoint-dir "
                    + dir));

    assertEquals(0, outcome.status(), outcome.err());
    // Seven kinds in turn, twice: a duplicate is used, it and a wrong step are late.
    String row = "       3          2        4       12          8         0";
    assertTrue(outcome.out().contains(row), outcome.out());
    List<String> workers = Files.readAllLines(dir.resolve("workers.csv"));
    assertEquals(
        "worker,on_time,late,missing,malformed,excluded,datagrams,datagrams_lost", workers.get(0));
    assertEquals("2,14,0,0,0,0,0,0", workers.get(3));
    assertEquals("3,2,4,12,8,0,0,0", workers.get(4));
    List<String> metrics = Files.readAllLines(dir.resolve("metrics.csv"));
    assertEquals(8, metrics.stream().filter(line -> line.contains(",4,,3,,3,0,")).count());
    assertEquals(2, metrics.stream().filter(line -> line.contains(",5,,,3,,0,")).count());
  }

  @Test
  void aWorkerTooSlowForTheTimeoutIsMissing() {
    String onlyOneMissing = "workers: 4 of 5 were always in time and well-formed; the others:";
    Outcome outcome = runBesideASlowWorker(0.25);
    // The timeout has to expire, so it grows only until the honest workers meet it on this machine
    for (int seconds = 1; seconds <= 64 && !outcome.out().contains(onlyOneMissing); seconds *= 4) {
      outcome = runBesideASlowWorker(seconds);
    }

    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(3, outcome.result("step"));
    assertTrue(outcome.out().contains(onlyOneMissing), outcome.out());
  }

  private static Outcome runBesideASlowWorker(double timeoutSeconds) {
    return Runs.run(
        RunFiles.words(
            "--experiment logreg --aggregator median --nb-workers 5 --nb-decl-byz-workers 1"
                + " --nb-real-byz-workers 1 --attack slow,delay:86400"
                + " --max-step 3 --checkpoint-dir - --no-progress --step-timeout "
                + timeoutSeconds));
  }

  @Test
  @Tag("gate")
  void aRegressionHasALossAndNoAccuracy() {
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--experiment linreg --aggregator median --nb-workers 5 --nb-decl-byz-workers 2"
                    + " --optimizer adam,opt-epsilon:1e-8 --learning-rate-args initial-rate:0.01"
                    + " --max-step 400 --checkpoint-dir - --no-progress"));

    assertEquals(0, outcome.status(), outcome.err());
    assertFalse(outcome.out().contains("top1-X-acc"), outcome.out());
    // The targets' variance is about 150, that of their noise 0.25.
    assertTrue(outcome.result("loss") < 20, outcome.out());
  }

  @Test
  @Tag("gate")
  void whatASearchingAttackCostsIsReported() throws IOException {
    String text =
        "--experiment logreg --lr 0.001 --aggregator trimmed-mean --nb-workers 5 --nb-decl-byz-workers 1"
            + " --nb-real-byz-workers 1 --max-step 4 --summary-dir - --trace --attack ";
    Path dir = folder.resolve("searched");
    Outcome searched = run(text + "optimal-little,evaluations:6", dir);
    Outcome plain = run(text + "little", folder.resolve("plain"));
    Outcome local = run(text + "label-flip", folder.resolve("local"));

    // Six runs at each of four steps
    String cost = "timing, attack: %s\\d+\\.\\d{3} s, \\d+\\.\\d%% of .*";
    assertTrue(
        searched
            .out()
            .lines()
            .anyMatch(line -> line.matches(cost.formatted("24 runs of the defence, "))),
        searched.out());
    assertTrue(plain.out().lines().anyMatch(line -> line.matches(cost.formatted(""))), plain.out());
    assertFalse(local.out().contains("timing, attack"), local.out());
    List<String> metrics = Files.readAllLines(dir.resolve("metrics.csv"));
    assertEquals("defence_runs", metrics.get(0).split(",", -1)[7]);
    for (String row : metrics.subList(1, 5)) {
      assertEquals("6", row.split(",", -1)[7], row);
    }
  }

  @Test
  @Tag("long")
  void aSearchInTheSpanIsConfirmedByOneRunOfTheRealDefence() throws IOException {
    // A twin with another seed would make other buckets, and predict another harm
    Path dir = folder.resolve("span");
    Outcome outcome =
        run(
            "--experiment digits --pre-aggregators bucketing,size:2 --lr 0.001 --aggregator multi-krum"
                + " --nb-workers 12 --nb-decl-byz-workers 1 --nb-real-byz-workers 1 --max-step 8"
                + " --summary-dir - --attack optimal-little",
            dir);
    assertEquals(0, outcome.status(), outcome.err());
    for (String row : Files.readAllLines(dir.resolve("metrics.csv")).subList(1, 9)) {
      assertEquals("21", row.split(",", -1)[7], row);
    }
  }

  @Test
  void regularizationAndEveryPhaseShow() {
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--experiment logreg --lr 0.001 --aggregator average --nb-workers 3 --max-step 2"
                    + " --l1-regularize 0.01 --l2-regularize 0.01 --checkpoint-dir - --trace"
                    + " --no-progress --use-gpu --use-tpu --reuse-tpu"));

    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains("device: the processor ("), outcome.err());
    assertTrue(outcome.err().contains("--use-gpu: computing on the CPU: "), outcome.err());
    assertTrue(outcome.err().contains("--use-tpu: ignored"), outcome.err());
    assertTrue(outcome.err().contains("--reuse-tpu: ignored"), outcome.err());
    assertTrue(
        outcome
            .err()
            .lines()
            .anyMatch(line ->
                line.matches(
                    "step 2: compute .* ms, attack .* ms, aggregate .* ms, apply .* ms,"
                        + " total .* ms")),
        outcome.err());
    assertTrue(outcome.out().contains("timing, with the first step: 2 steps in"), outcome.out());
    assertTrue(outcome.out().contains("timing, without the first step: 1 steps in"), outcome.out());
  }

  @Test
  void aBatchThatNoWorkerHasExamplesForIsSaidSo() {
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--experiment logreg,batch-size:4000 --lr 0.001 --aggregator average --nb-workers 4"
                    + " --max-step 1 --no-progress --checkpoint-dir -"));

    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(
        outcome
            .err()
            .contains(
                "batch-size 4000: no worker has more than 2000 examples, so they repeat within a"
                    + " batch"),
        outcome.err());
  }

  @Test
  void theModelIsExported() {
    Path export = folder.resolve("models/1");
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--experiment logreg --lr 0.001 --aggregator average --nb-workers 3 --max-step 2"
                    + " --no-progress --checkpoint-dir - --export-dir "
                    + export));

    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(Files.exists(export.resolve("saved_model.pb")));
  }

  @Test
  void aServerThatIsOneNodeIsThisProcess() {
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--server {\"local\":[\"127.0.0.1:7000\"]} --ps-job-name local --wk-job-name local"
                    + " --ev-job-name local --experiment logreg --lr 0.001 --aggregator average --nb-workers 4"
                    + " --reuse-gpu --max-step 10 --evaluation-period -1 --checkpoint-period -1"
                    + " --summary-period -1 --evaluation-delta 5 --checkpoint-delta -1"
                    + " --summary-delta -1 --no-wait --checkpoint-dir "
                    + folder.resolve("run")));

    assertEquals(0, outcome.status(), outcome.err());
    assertFalse(Files.exists(folder.resolve("run/checkpoint")), "checkpoints are disabled");
  }

  @Test
  @Tag("gate")
  void predictionsAreThoseThatTheAccuracyCounts() throws IOException {
    Path file = folder.resolve("new/predictions.csv");
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--experiment digits,model:logistic --aggregator average --nb-workers 2 --max-step 30"
                    + " --learning-rate-args initial-rate:0.1 --no-progress --checkpoint-dir -"
                    + " --predictions "
                    + file));
    assertEquals(0, outcome.status(), outcome.err());
    List<String> rows = Files.readAllLines(file);
    assertTrue(rows.get(0).startsWith("example,target,predicted,"), rows.get(0));
    long right =
        rows.stream()
            .skip(1)
            .map(row -> row.split(","))
            .filter(row -> row[1].equals(row[2]))
            .count();
    String accuracy = String.format(Locale.ROOT, "top1-X-acc=%.4f", right / (rows.size() - 1.0));
    assertTrue(outcome.out().contains(accuracy), accuracy + "\n" + outcome.out());
  }
}
