package dev.garrison.tools.evaluate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.Printed;
import dev.garrison.tools.detox.TinyMnist;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvaluateTest {
  /** A run that is over, with checkpoints of the steps 0, 2, 4 and 6. */
  @TempDir private static Path done;

  @TempDir private static Path data;

  @TempDir private Path folder;

  @BeforeAll
  static void train() throws IOException {
    TinyMnist.write(data, 60, 50);
    Training.run(run("mlp", done).build());
  }

  private static RunConfigBuilder run(String model, Path dir) {
    return RunConfig.builder()
        .experiment("mnist,batch-size:8,model:%s,data-dir:(%s)".formatted(model, data))
        .aggregator("average")
        .workers(2)
        .learningRate("fixed,initial-rate:0.1")
        .steps(6)
        .evaluateEvery(2)
        .option("checkpoint-delta", "2")
        .option("checkpoint-period", "-1")
        .option("checkpoint-keep", "9")
        .quiet()
        .runDir(dir);
  }

  private static Outcome evaluate(Path dir, String... more) {
    List<String> words = new ArrayList<>(List.of("--model-dir", dir.toString()));
    words.addAll(List.of(more));
    return Outcome.of(() -> Evaluate.run(new StopSignal(), words.toArray(String[]::new)));
  }

  @Test
  void theFolderMayBeTheFirstWord() {
    Outcome outcome = Outcome.of(() -> Evaluate.run(new StopSignal(), done.toString()));
    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(4, outcome.out().lines().count(), outcome.out());

    Outcome none = Outcome.of(() -> Evaluate.run(new StopSignal(), folder.toString()));
    assertEquals(2, none.status());
    assertTrue(none.err().contains("has no run.json"), none.err());
  }

  /** A copy of the run, as if it was still going on. */
  private Path unfinished() throws IOException {
    Path dir = Files.createDirectories(folder.resolve("run"));
    for (Path file : MoreFiles.listFiles(done)) {
      if (Files.isRegularFile(file)) {
        Files.copy(file, dir.resolve(file.getFileName()));
      }
    }
    Path json = dir.resolve("run.json");
    Files.writeString(json, Files.readString(json).replace("\"ended\"", "\"other\""));
    return dir;
  }

  private static List<Long> steps(Outcome outcome) {
    return outcome
        .out()
        .lines()
        .map(line -> Long.parseLong(line.replaceAll("step (\\d+): loss .*", "$1")))
        .toList();
  }

  /** The run's own evaluations, as this program says them but for the last number. */
  private static List<String> ownEvaluations(Path dir) throws IOException {
    return EvaluationFile.read(dir.resolve("eval")).stream()
        .map(line ->
            String.format(
                Locale.ROOT,
                "step %d: loss %.4f, Prec@1 %.2f %%",
                line.step(),
                line.metrics().get(EvaluationLine.LOSS),
                100 * line.metrics().get(EvaluationLine.ACCURACY)))
        .toList();
  }

  /** With running averages, without which the loss would be another. */
  @Test
  @Tag("gate")
  void followsARunFromBeforeItBeginsToItsEnd() throws Exception {
    Path dir = folder.resolve("later");
    try (Printed printed = new Printed()) {
      CompletableFuture<Void> training =
          CompletableFuture.runAsync(() -> {
            while (!printed.err().contains("waiting for a run in " + dir)) {
              Thread.onSpinWait();
            }
            Training.run(run("cnn-norm", dir).build());
          });
      assertEquals(0, Evaluate.run(new StopSignal(), "--model-dir", dir.toString()));
      training.get();
      assertEquals(
          ownEvaluations(dir),
          printed.out().lines().map(line -> line.replaceAll(", Prec@5 .*", "")).toList());
      assertEquals(4, printed.out().lines().count(), printed.out());
      assertTrue(printed.err().endsWith("info: the run has ended\n"), printed.err());
    }
  }

  @Test
  void appendsToATable() throws IOException {
    Path csv = folder.resolve("scores.csv");
    assertEquals(0, evaluate(done, "--csv", csv.toString(), "--eval-freq", "4").status());
    Outcome second = evaluate(done, "--csv", csv.toString(), "--last-step", "1");
    assertEquals(List.of(0L), steps(second));
    List<String> rows = Files.readAllLines(csv);
    assertTrue(rows.get(0).startsWith("step,loss,prec1,prec5,"), rows.get(0));
    Map<String, Double> own = EvaluationFile.read(done.resolve("eval")).get(0).metrics();
    List<String> columns = Splitter.on(',').splitToList(rows.get(0));
    for (String key : List.of("baseline-accuracy", "balanced-accuracy", "auc", "useless")) {
      assertEquals(
          own.get(key).toString(),
          Splitter.on(',').splitToList(rows.get(1)).get(columns.indexOf(key)));
    }
    assertEquals(
        List.of("0", "4", "0"),
        rows.stream().skip(1).map(row -> row.substring(0, row.indexOf(','))).toList());
    assertEquals(rows.get(1), rows.get(3));
  }

  @Test
  void theLastStepEndsItThoughTheRunGoesOn() throws IOException {
    assertEquals(List.of(0L, 2L, 4L), steps(evaluate(unfinished(), "--last-step", "4")));
    assertEquals(List.of(0L, 2L, 4L), steps(evaluate(folder.resolve("run"), "--last-step", "5")));
  }

  @Test
  void halfACheckpointIsNoneAndADamagedOneIsRefusedAfterTheOthers() throws IOException {
    Path dir = unfinished();
    Files.delete(dir.resolve("model.ckpt-2.index"));
    try (FileChannel data =
        FileChannel.open(
            dir.resolve("model.ckpt-4.data-00000-of-00001"), StandardOpenOption.WRITE)) {
      data.truncate(1000);
    }
    Outcome outcome = evaluate(dir, "--last-step", "6");
    assertEquals(2, outcome.status(), outcome.err());
    assertEquals(List.of(0L, 6L), steps(outcome));
    assertTrue(outcome.err().contains("model.ckpt-4.index cannot be read"), outcome.err());
  }

  @Test
  void aRunThatReplacesAnotherIsEvaluatedFromItsBeginning() throws Exception {
    Path dir = unfinished();
    EvaluateRequest request =
        EvaluateRequest.of(EvaluateRequest.SYNTAX.parse("--model-dir", dir.toString()));
    List<Scores> all = new ArrayList<>();
    try (Follower follower =
        new Follower(
            request,
            new StopSignal(),
            scores -> {
              all.add(scores);
              if (all.size() == 2) {
                Training.run(run("logistic", dir).seed(5).overwrite().build());
              }
            })) {
      follower.follow();
    }
    assertEquals(List.of(0L, 2L, 0L, 2L, 4L, 6L), all.stream().map(Scores::step).toList());
    assertEquals(
        ownEvaluations(dir),
        all.subList(2, 6).stream().map(s -> s.line().replaceAll(", Prec@5 .*", "")).toList());
  }

  @Test
  void aSignalEndsItInOrder() throws Exception {
    StopSignal stop = new StopSignal();
    EvaluateRequest request =
        EvaluateRequest.of(EvaluateRequest.SYNTAX.parse("--model-dir", done.toString()));
    List<Scores> all = new ArrayList<>();
    try (Follower follower =
        new Follower(
            request,
            stop,
            scores -> {
              all.add(scores);
              stop.ask();
            })) {
      follower.follow();
      assertEquals(1, all.size());
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "--dataset Cifar10 | --dataset: the run in DIR is on mnist; leave it out",
        "--network LeNet | --network: the run in DIR trains mlp; leave it out",
        "--eval-freq 3 | --eval-freq: the run in DIR saves every 2 steps; leave it out",
      })
  void whatContradictsTheRunIsRefused(String words, String message) {
    Outcome outcome = evaluate(done, words.split(" "));
    assertEquals(2, outcome.status());
    assertEquals("error: " + message.replace("DIR", done.toString()) + "\n", outcome.err());
  }

  @Test
  void scoresAreNotAppendedToAnotherTable() throws IOException {
    Path csv = Files.writeString(folder.resolve("mine.csv"), "x,y\n1,2\n");
    assertEquals(2, evaluate(done, "--csv", csv.toString(), "--last-step", "1").status());
    assertEquals("x,y\n1,2\n", Files.readString(csv));
  }

  @Test
  void aTableOfFourColumnsKeepsThem() throws IOException {
    Path csv = Files.writeString(folder.resolve("short.csv"), "step,loss,prec1,prec5\n");
    assertEquals(0, evaluate(done, "--csv", csv.toString(), "--last-step", "1").status());
    assertTrue(Files.readAllLines(csv).get(1).matches("0(,[0-9.]+){3}"));
  }

  @Test
  void aRegressionGetsTheScoresOfItsRun() throws IOException {
    Path dir = folder.resolve("linreg");
    Training.run(run("mlp", dir).experiment("linreg").build());
    Outcome outcome = evaluate(dir);
    assertEquals(0, outcome.status(), outcome.err());
    double rmse = Scorecard.read(dir).orElseThrow().named().get("rmse");
    assertTrue(
        outcome.lastLine().contains(", rmse=" + Metric.RMSE.format(rmse) + " r2="), outcome.out());
  }

  @Test
  void aFileThatIsNoRunsIsNamed() throws IOException {
    Files.writeString(folder.resolve("run.json"), "{}");
    Outcome outcome = evaluate(folder);
    assertEquals(2, outcome.status());
    assertEquals(
        "error: %s: damaged, or not a run's; restore it, or name another folder\n"
            .formatted(folder.resolve("run.json")),
        outcome.err());
  }
}
