package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.runner.Main;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.QuickCases;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A run that is killed with SIGKILL in a process of its own and goes on from its last checkpoint
 * ends with the bits of one that was never interrupted: parameters, optimizer slots, worker momenta
 * and what attacks and rules remember.
 */
@Tag("process")
@Tag("gate")
class ResumeAfterKillTest {
  private static final int STEPS = 60;

  @TempDir private Path folder;

  private static List<String> words(Path dir, String optimizer, String attack) {
    return words(dir, optimizer, attack, "multi-krum");
  }

  private static List<String> words(Path dir, String optimizer, String attack, String rule) {
    // Signum's momentum is the workers' already, and copies and audits need workers without
    boolean own =
        optimizer.startsWith("signum") || rule.contains("--assignment") || rule.contains("--audit");
    String momentum = own ? "" : "--worker-momentum=0.9";
    return with(
        Stream.of(("--aggregator " + rule).split(" ")).toList(),
        "--experiment",
        // A model with running averages needs images
        (rule.contains("cnn-norm") ? "digits" : "logreg") + ",batch-size:8",
        "--nb-workers",
        "9",
        "--nb-decl-byz-workers",
        "2",
        "--nb-real-byz-workers",
        "2",
        "--attack",
        attack,
        "--optimizer",
        optimizer,
        "--learning-rate",
        "exponential,initial-rate:0.05,decay-step:20",
        "--seed",
        "7",
        "--checkpoint-dir",
        dir.toString(),
        "--checkpoint-delta",
        "7",
        "--checkpoint-period",
        "-1",
        "--evaluation-delta",
        "5",
        "--summary-delta",
        "3",
        momentum.isEmpty() ? "--no-progress" : momentum,
        "--trace");
  }

  private static List<String> with(List<String> words, String... more) {
    List<String> all = new ArrayList<>(words);
    all.addAll(List.of(more));
    return all;
  }

  private static void complete(List<String> words, long steps) {
    Outcome outcome = Runs.run(with(words, "--max-step", Long.toString(steps)));
    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(STEPS, outcome.result("step"), outcome.out());
  }

  /** The program, which stands still once it has said a text, given as the first word. */
  static final class Child {
    private Child() {}

    public static void main(String[] words) throws InterruptedException {
      System.setErr(
          new PrintStream(System.err, true) {
            @Override
            public void println(String line) {
              super.println(line);
              if (line.startsWith(words[0])) {
                Uninterruptibles.awaitUninterruptibly(new CountDownLatch(1));
              }
            }
          });
      Main.main(Arrays.copyOfRange(words, 1, words.length));
    }
  }

  /** Starts the program, kills it at a step. */
  private static void killAt(List<String> words, int step) throws Exception {
    String text = "step " + step + ":";
    List<String> all = with(List.of(text), words.toArray(String[]::new));
    all.addAll(List.of("--max-step", "1000000"));
    try (RunningProgram program =
        new RunningProgram(OwnJvm.brief(Child.class, all.toArray(String[]::new)))) {
      assertTrue(program.await(text).startsWith(text), program.text());
      program.close();
      assertNotEquals(0, program.status());
    }
  }

  private static Map<String, float[]> vectors(Path dir) throws IOException {
    assertEquals(STEPS, latestStep(dir));
    return RunFiles.vectors(dir);
  }

  private static long latestStep(Path dir) throws IOException {
    try (Checkpoint checkpoint = new CheckpointStore(dir, 3, 1).latest().orElseThrow()) {
      return checkpoint.step();
    }
  }

  /**
   * @param remembered a vector that the case is about, besides the workers' momenta
   */
  @ParameterizedTest(name = "{0} and {2} under {1}, killed at step {3}")
  @CsvSource({
    "adam, stale;lag:3, multi-krum, 25, optimizer/",
    "momentum, noise, multi-krum, 41, optimizer/",
    "signum, random, majority-vote, 9, workers/worker0/momentum",
    // Clips every row, and at a later step than 0 starts from where it was
    "sgd, little, centered-clipping;tau:0.05, 17, defence/aggregator/centre",
    "sgd, false-averages, median --experiment-args model:cnn-norm, 21," + " model-state/averages",
    "sgd, noise, median --local-steps 2 --local-learning-rate fixed --participation 7, 11, workers/",
    "momentum, reverse, median --assignment groups --pre-aggregators vote, 23, optimizer/",
    "momentum, bit-flip, average --audit 1, 19, audit/proven"
  })
  @QuickCases(1)
  void endsWithTheBitsOfAnUninterruptedRun(
      String optimizer, String attackText, String ruleText, int step, String remembered)
      throws Exception {
    String attack = attackText.replace(';', ',');
    String rule = ruleText.replace(';', ',');
    Path whole = folder.resolve("whole");
    Path killed = folder.resolve("killed");
    complete(words(whole, optimizer, attack, rule), STEPS);

    killAt(words(killed, optimizer, attack, rule), step);
    long saved = latestStep(killed);
    assertTrue(saved <= step, "checkpoint of step " + saved);
    complete(words(killed, optimizer, attack, rule), STEPS - saved);
    RunFiles.assertAgree(killed, STEPS, rule.contains("participation") ? 7 : 9, 5, 3);

    Map<String, float[]> expected = vectors(whole);
    Map<String, float[]> actual = vectors(killed);
    assertEquals(expected.keySet(), actual.keySet());
    assertTrue(expected.keySet().stream().anyMatch(name -> name.endsWith("momentum")));
    assertTrue(
        expected.keySet().stream().anyMatch(name -> name.startsWith(remembered)),
        expected.keySet().toString());
    expected.forEach((name, values) -> assertArrayEquals(values, actual.get(name), name));
  }

  @Test
  void goesOnFromTheOneBeforeWhenTheLatestCheckpointIsDamaged() throws IOException {
    Path dir = folder.resolve("damaged");
    List<String> words = words(dir, "sgd", "reverse");
    complete(words, STEPS);
    Map<String, float[]> expected = vectors(dir);
    Path data = dir.resolve("model.ckpt-" + STEPS + ".data-00000-of-00001");
    byte[] bytes = Files.readAllBytes(data);
    bytes[bytes.length / 2] ^= 1;
    Files.write(data, bytes);

    long before = latestStep(dir);
    Outcome outcome = Runs.run(with(words, "--max-step", Long.toString(STEPS - before)));

    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains("model.ckpt-60"), outcome.err());
    assertTrue(before < STEPS, "the damage was not noticed");
    assertTrue(
        outcome.err().contains("resuming from the checkpoint of step " + before), outcome.err());
    assertEquals(STEPS, outcome.result("step"));
    Map<String, float[]> actual = vectors(dir);
    expected.forEach((name, values) -> assertArrayEquals(values, actual.get(name), name));
  }

  @Test
  void refusesACheckpointOfAnotherModel() {
    Path dir = folder.resolve("other");
    complete(words(dir, "sgd", "reverse"), STEPS);
    List<String> other = new ArrayList<>(words(dir, "sgd", "reverse"));
    other.set(other.indexOf("logreg,batch-size:8"), "linreg");

    Outcome task = Runs.run(with(other, "--max-step", "4", "--resume-with-changes"));
    assertEquals(2, task.status(), task.err());
    assertTrue(task.err().contains("the task is now a regression"), task.err());

    other.set(other.indexOf("linreg"), "logreg,batch-size:8,model:mlp");
    Outcome outcome = Runs.run(with(other, "--max-step", "4", "--resume-with-changes"));

    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(
        outcome
            .err()
            .startsWith("error: --checkpoint-dir: the checkpoint of step 60 does not fit this run"),
        outcome.err());
  }

  @Test
  @Tag("long")
  void aFolderThatAnotherProcessTrainsInIsRefusedAndUntouched() throws Exception {
    Path dir = folder.resolve("busy");
    List<String> words = words(dir, "sgd", "reverse");
    try (RunningProgram process = Runs.start(with(words, "--max-step", "0"))) {
      process.await("step 3:");
      String run = Files.readString(dir.resolve("run.json"));

      Outcome outcome = Runs.run(with(words, "--max-step", "4"));

      assertEquals(2, outcome.status(), outcome.err());
      assertEquals(
          "error: --checkpoint-dir "
              + dir
              + ": another run is using it; wait for its end, or name another folder",
          outcome.err().strip());
      assertEquals(run, Files.readString(dir.resolve("run.json")));
      process.terminate();
      assertEquals(0, process.status(), process.text());
    }
    assertEquals(0, Runs.run(with(words, "--max-step", "1")).status());
  }

  @Test
  void checkpointsThatAppearBetweenTheLookAndTheStartAreNotOverwritten() throws IOException {
    Path dir = folder.resolve("raced");
    List<String> words = words(dir, "sgd", "reverse");
    RunConfig config =
        ((Request.Run) Request.parse(words.toArray(String[]::new)).action()).config();
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        Training training = Training.prepare(registry, config, new StopSignal(), 0)) {
      assertFalse(Files.exists(dir));
      Files.createDirectory(dir);
      Files.createFile(dir.resolve("model.ckpt-9.index"));

      UserException e = assertThrows(UserException.class, training::run);

      assertTrue(
          e.getMessage().startsWith("--checkpoint-dir " + dir + ": another run has saved there"),
          e.getMessage());
      assertFalse(Files.exists(dir.resolve("run.json")));
    }
  }
}
