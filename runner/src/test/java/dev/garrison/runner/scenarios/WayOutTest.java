package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.scenarios.Faults.Place;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Ending;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.ObservedRun;
import dev.garrison.runner.training.ProgressView;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs that end by a failure: what they leave, and that they go on when its cause is repaired. */
@Tag("gate")
class WayOutTest {
  private static final int STEPS = 40;

  @TempDir private Path folder;

  @AfterEach
  void repair() {
    Faults.repair();
  }

  private static String[] words(Path dir, String aggregator, long steps, String... more) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "--experiment=" + Faults.Data.class.getName(),
                "--aggregator=" + aggregator,
                "--nb-workers=5",
                "--nb-decl-byz-workers=1",
                "--nb-real-byz-workers=1",
                // The example that breaks must be an honest worker's, since a colluder reads none
                "--attacker-data=copied",
                "--attack=" + Faults.Attack.class.getName(),
                "--learning-rate-args=initial-rate:0.05",
                "--max-step=" + steps,
                "--evaluation-period=-1",
                "--evaluation-delta=10",
                "--no-progress",
                "--checkpoint-dir=" + dir));
    for (String word : more) {
      String option = word.substring(0, word.indexOf('=') + 1);
      all.removeIf(other -> other.startsWith(option));
      all.add(word);
    }
    return all.toArray(String[]::new);
  }

  private static long number(String line, String key) {
    return Long.parseLong(line.replaceFirst(".* " + key + "=(\\d+) .*", "$1"));
  }

  static Stream<Arguments> failures() {
    Supplier<Throwable> image = Faults::unreadable;
    Supplier<Throwable> bug = () -> new IllegalStateException("boom");
    Supplier<Throwable> memory = () -> new OutOfMemoryError("Java heap space");
    return Stream.of(
        Arguments.of(Place.TRAINING_EXAMPLE, image, "cannot be decoded", 2),
        Arguments.of(Place.ATTACK, bug, "boom", 1),
        Arguments.of(Place.ATTACK, memory, "memory ran out", 1));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void whateverFailsInAStepTheStepsBeforeAreKept(
      Place place, Supplier<Throwable> failure, String why, int status) throws IOException {
    Path whole = folder.resolve("whole");
    Path broken = folder.resolve("broken");
    assertEquals(0, Runs.run(words(whole, "average", STEPS)).status());

    Faults.inject(place, 17, failure);
    Outcome stopped = Runs.run(words(broken, "average", STEPS));

    assertEquals(status, stopped.status(), stopped.err());
    String line = stopped.lastLine();
    long step = number(line, "step");
    assertTrue(line.startsWith("stopped: step=" + step + " checkpoint=" + step + " "), line);
    assertTrue(line.contains(" top1-X-acc=0."), line);
    assertTrue(line.contains(" dir=" + broken + " why: "), line);
    assertTrue(line.contains(why), line);
    if (place == Place.ATTACK) {
      assertEquals(17, step);
    }

    Faults.repair();
    Outcome resumed = Runs.run(words(broken, "average", STEPS - step));
    assertEquals(0, resumed.status(), resumed.err());
    assertArrayEquals(RunFiles.parameters(whole, STEPS), RunFiles.parameters(broken, STEPS));
  }

  @Test
  @Tag("process")
  void theLastLineSaysWhatIsLeft() throws Exception {
    String[] words =
        words(
            folder.resolve("run"),
            "average",
            STEPS,
            "--experiment=logreg",
            "--attack=own,does:throw",
            "--plugins=" + OwnAttack.compile(folder));
    try (RunningProgram process = Runs.start(List.of(words))) {
      assertEquals(1, process.status(), process.text());
      List<String> lines = process.text().lines().toList();
      String last = lines.get(lines.size() - 1);
      assertTrue(last.startsWith("stopped: step=0 "), process.text());
      assertTrue(process.text().contains("error: "), process.text());
    }
  }

  @Test
  void aStepThatFailedHalfwayIsNotInWhatWorkersAndRulesRemember() throws IOException {
    Path whole = folder.resolve("whole");
    Path broken = folder.resolve("broken");
    String rule = Faults.Rule.class.getName();
    String momentum = "--worker-momentum=0.9";
    assertEquals(0, Runs.run(words(whole, rule, STEPS, momentum)).status());

    Faults.inject(Place.RULE, 31, () -> new IllegalStateException("boom"));
    Outcome stopped = Runs.run(words(broken, rule, STEPS, momentum));

    assertEquals(1, stopped.status(), stopped.err());
    long saved = number(stopped.lastLine(), "checkpoint");
    assertTrue(saved <= 31, stopped.lastLine());
    Faults.repair();
    assertEquals(0, Runs.run(words(broken, rule, STEPS - saved, momentum)).status());
    assertArrayEquals(RunFiles.parameters(whole, STEPS), RunFiles.parameters(broken, STEPS));
  }

  @Test
  void aFailingLastEvaluationCostsNeitherParametersNorTheExport() {
    Path dir = folder.resolve("run");
    Path export = folder.resolve("model");
    Faults.inject(Place.TEST_EXAMPLE, 0, Faults::unreadable);

    Outcome stopped =
        Runs.run(words(dir, "average", STEPS, "--evaluation-delta=-1", "--export-dir=" + export));

    assertEquals(2, stopped.status(), stopped.err());
    assertEquals(
        "stopped: step=40 checkpoint=40 dir=" + dir + " why: apple/3.png: cannot be decoded",
        stopped.lastLine());
    assertTrue(Files.exists(dir.resolve("model.ckpt-40.index")));
    assertTrue(Files.exists(export.resolve("saved_model.pb")));
  }

  /** As where the disk of the files beside the checkpoints is full. */
  @Test
  void whatCannotBeWrittenBesideTheRunCostsNoParameters() throws IOException {
    Path dir = folder.resolve("run");
    RunConfig config =
        ((Request.Run) Request.parse(words(dir, "average", STEPS)).action()).config();
    UncheckedIOException full =
        new UncheckedIOException(new IOException("events: No space left on device"));
    RunObserver observer =
        new RunObserver() {
          @Override
          public void begin(ObservedRun run) {}

          @Override
          public ProgressView progress(long first, long last) {
            return ProgressView.none();
          }

          @Override
          public void evaluated(long step, Parameters parameters, Evaluation test) {
            if (step >= 10) {
              throw full;
            }
          }
        };
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        Training training = Training.observed(registry, config, new StopSignal(), observer)) {
      assertSame(full, assertThrows(UncheckedIOException.class, training::run));

      Ending ending = training.ending().orElseThrow();
      assertTrue(ending.step() >= 10, ending.line());
      assertEquals(OptionalLong.of(ending.step()), ending.checkpoint());
      assertTrue(Files.exists(dir.resolve("model.ckpt-" + ending.step() + ".index")));
      assertTrue(ending.line().contains("No space left on device"), ending.line());
    }
  }

  @Test
  void ofAModelThatDivergedTheCheckpointsBeforeAreLeft() throws IOException {
    Path dir = folder.resolve("run");
    Outcome stopped =
        Runs.run(
            words(
                dir,
                "average",
                STEPS,
                "--attack=nan",
                "--checkpoint-delta=1",
                "--export-dir=" + folder.resolve("model")));

    assertEquals(3, stopped.status(), stopped.err());
    assertEquals(
        "stopped: step=1 checkpoint=0 dir="
            + dir
            + " why: step 1: the aggregate is not finite: the model diverged",
        stopped.lastLine());
    assertFalse(Files.exists(folder.resolve("model")));
  }
}
