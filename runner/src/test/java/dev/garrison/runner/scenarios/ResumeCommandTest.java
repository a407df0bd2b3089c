package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.files.FileDigests;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code garrison resume}, which {@code garrison train} also is if it gets only a run's folder. */
class ResumeCommandTest {
  private static final String TINY =
      "--dataset blobs --model logistic --nb-workers 3 --no-progress ";
  private static final String FALLING = "--lr polynomial,initial-rate:0.3,end-rate:0,decay-step:4";

  @TempDir private Path folder;

  private Path train(String name, String options) {
    Path dir = folder.resolve(name);
    run(TINY + options + " --checkpoint-dir " + dir);
    return dir;
  }

  private static Outcome run(String words) {
    Outcome outcome = Runs.run(RunFiles.words(words));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private static String result(Outcome outcome) {
    return outcome.out().replaceFirst("(?s).*result: (step=\\S+ \\S+ loss=\\S+).*", "$1");
  }

  /** Returns a run that has made 2 of 5 steps. */
  private Path stopped() {
    String options = "--aggregator median --lr 0.3 --max-step ";
    Path dir = train("run", options + 2);
    StopSignal stop = new StopSignal();
    stop.ask();
    assertEquals(
        143, Runs.run(stop, RunFiles.words(TINY + options + "3 --checkpoint-dir " + dir)).status());
    return dir;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--checkpoint-dir "})
  void theFolderAloneFinishesThePlannedSteps(String before) {
    Path dir = stopped();
    Outcome whole = run(TINY + "--aggregator median --lr 0.3 --max-step 5 --checkpoint-dir -");

    assertEquals(result(whole), result(run(before + dir)));

    assertEquals(
        "the run has made its 5 steps; for more, add --max-step N\n", run(before + dir).out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--max-step 3", "--until-step 7", "--epochs 1"})
  void furtherStepsGetARateThatStillLearns(String length) throws IOException {
    Path dir = train("run", "--aggregator median --max-step 4 " + FALLING);

    Outcome more = run(dir + " " + length);

    assertFalse(more.err().contains("learn nothing"), more.err());
    List<StepMetrics> steps = new ArrayList<>();
    MetricsFile.read(dir.resolve("metrics.csv"), steps::add);
    assertTrue(steps.size() > 4);
    steps.forEach(step -> assertTrue(step.learningRate() > 0, step::toString));
  }

  @Test
  void checkpointsAreAtTheMultiplesOfTheirStepsAlsoAfterAResume() throws IOException {
    Path dir =
        train("run", "--aggregator median --max-step 7 --checkpoint-delta 3 --checkpoint-keep 9");
    run(dir + " --until-step 15");
    assertEquals(
        List.of(0L, 3L, 6L, 7L, 9L, 12L, 15L), List.copyOf(new CheckpointStore(dir, 1, 1).steps()));
  }

  @Test
  void aClusterThatIsDownIsNamedAtOnceAndMayBeLeftOut() throws IOException {
    Path dir = stopped();
    int[] ports = FreePorts.take(2);
    String nodes =
        "{\"ps\":[\"127.0.0.1:%d\"],\"workers\":[\"127.0.0.1:%d\"]}".formatted(ports[0], ports[1]);
    JsonObject run = SavedRun.read(dir).json();
    run.getAsJsonObject("options").addProperty("server", "@deleted.json");
    run.getAsJsonObject("options").addProperty("no-send-data", true);
    run.getAsJsonObject("run").add("cluster", JsonParser.parseString("{nodes:" + nodes + "}"));
    Files.writeString(dir.resolve(SavedRun.FILE), run.toString());
    Files.delete(dir.resolve(FileDigests.FILE));

    Outcome down = Runs.run(dir.toString());

    assertEquals(2, down.status());
    assertTrue(down.err().contains("\"garrison deploy " + dir + "\""), down.err());
    assertTrue(down.err().contains("\"garrison resume " + dir + " --local\""), down.err());
    String exporting = dir + " --export-dir " + dir.resolveSibling("export");
    String remedies = Runs.run(RunFiles.words(exporting)).err();
    assertTrue(remedies.contains("\"garrison deploy " + exporting + "\""), remedies);
    assertTrue(remedies.contains("\"garrison resume " + exporting + " --local\""), remedies);
    Files.writeString(
        dir.resolve(SavedRun.FILE),
        run.toString().replace("\"@deleted.json\"", new JsonPrimitive(nodes).toString()));
    Outcome waited =
        Runs.run(RunFiles.words("--from " + dir + " --checkpoint-dir - --insecure --max-wait 1"));
    assertTrue(
        waited.err().contains("warn: the cluster in " + dir.resolve(SavedRun.FILE)), waited.err());
    assertTrue(result(run(dir + " --local")).startsWith("step=5 "));
  }
}
