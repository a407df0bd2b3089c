package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.weights.StoredModel;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EarlyStoppingTest {
  /** The high rate makes the validation loss rise and fall from the first steps on. */
  private static final String RUN =
      "--dataset blobs,features:4,classes:3 --model jvm-logistic --batch-size 2 --nb-workers 5 --lr 3 --worker-momentum 0.5 --class-weights balanced --validation-share 0.1 --no-progress ";

  private static final String SELECTING = " --early-stopping 6 --validation-delta 2 --keep-best";

  @TempDir private Path folder;

  private Outcome run(String dir, String options, String... more) {
    List<String> words = new ArrayList<>(List.of(RunFiles.words(RUN + options, more)));
    words.addAll(
        List.of("--checkpoint-dir", dir.equals("-") ? dir : folder.resolve(dir).toString()));
    Outcome outcome = Runs.run(words);
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private String weights(String dir) {
    return StoredModel.read(folder.resolve(dir), 1).hash();
  }

  @ParameterizedTest
  @QuickCases(1)
  @ValueSource(
      strings = {
        "--aggregator median",
        "--aggregator median --trainer asynchronous",
        "--aggregator median --trainer replicated-servers",
        "--trainer peer-to-peer"
      })
  @Tag("gate")
  void aResumedRunStopsAtTheSameStepAndDeliversTheBestModel(String trainer) throws IOException {
    Outcome whole = run("-", trainer + SELECTING + " --max-step 500");
    long best = (long) whole.result("best-step");
    assertEquals(best + 6, (long) whole.result("step"));
    assertTrue(whole.out().contains(": the class-balanced loss on "), whole.out());
    assertFalse(whole.err().contains("may be chance"), whole.err());
    Path wanted = folder.resolve("wanted.csv");
    Outcome plain =
        run("plain", trainer + " --max-step " + best, "--predictions", wanted.toString());
    assertEquals(plain.result("loss"), whole.result("loss"));

    run("resumed", trainer + SELECTING + " --max-step " + (best + 3));
    Path got = folder.resolve("got.csv");
    for (int time = 0; time < 2; time++) {
      Outcome resumed =
          run(
              "resumed",
              trainer + SELECTING + " --until-step 500",
              "--predictions",
              got.toString(),
              "--export-dir",
              folder.resolve("export" + time).toString());
      for (String key : List.of("step", "best-step", "loss", "balanced-accuracy")) {
        assertEquals(whole.result(key), resumed.result(key), key);
      }
      assertEquals(weights("plain"), weights("export" + time));
      assertEquals(Files.readString(wanted), Files.readString(got));
      Files.delete(got);
    }
    assertEquals(weights("plain"), weights("resumed"));
    assertTrue(StoredModel.read(folder.resolve("resumed"), 1).isBest());
    assertFalse(StoredModel.read(folder.resolve("plain"), 1).isBest());
    assertEquals(
        lastLine("plain").with(Map.of("best-step", (double) best)).metrics(),
        lastLine("resumed").metrics());
  }

  private EvaluationLine lastLine(String dir) throws IOException {
    return Iterables.getLast(EvaluationFile.read(folder.resolve(dir).resolve("eval")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--aggregator median --keep-best | --keep-best: needs validation examples; give --validation-share 0.1",
        "--trainer peer-to-peer --peers {\"p\":[\"localhost:1\",\"localhost:2\"]} --node 0 --early-stopping 5 | --early-stopping: each of the --peers would decide alone; leave it out"
      })
  void whatCannotActIsRefusedByName(String options, String error) {
    assertEquals(
        new Outcome(2, "", "error: " + error + "\n"),
        Runs.run(RunFiles.words("--dataset blobs --nb-workers 2 --checkpoint-dir - " + options)));
  }
}
