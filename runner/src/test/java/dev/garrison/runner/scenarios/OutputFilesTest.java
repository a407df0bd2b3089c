package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.UserException;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the runner says, in files as well. */
class OutputFilesTest {
  @TempDir private Path folder;

  @Test
  void standardStreamsAreDuplicated() throws IOException {
    Path out = folder.resolve("logs/out.txt");
    Path err = folder.resolve("logs/err.txt");
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--experiment logreg --aggregator average --nb-workers 3 --max-step 2 --trace"
                    + " --no-progress --checkpoint-dir - --stdout-to "
                    + out
                    + " --stderr-to "
                    + err));

    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(outcome.out(), Files.readString(out));
    assertTrue(Files.readString(err).contains("step 2: compute"), outcome.err());
  }

  @Test
  void whatIsSaidBeforeTheFirstStepIsDuplicatedToo() throws IOException {
    Path err = folder.resolve("err.txt");
    Files.writeString(err, "of an earlier run\n");
    String text =
        "--experiment logreg --nb-workers 4 --nb-decl-byz-workers 2 --max-step 1 --no-progress"
            + " --checkpoint-dir - --stderr-to "
            + err
            + " --aggregator ";

    Outcome warned = Runs.run(RunFiles.words(text + "average"));
    assertEquals(0, warned.status(), warned.err());
    assertTrue(warned.err().contains("--nb-decl-byz-workers 2 is half"), warned.err());
    assertEquals("of an earlier run\n" + warned.err(), Files.readString(err));

    Outcome refused = Runs.run(RunFiles.words(text + "krum"));
    assertEquals(2, refused.status(), refused.err());
    assertEquals("error: --aggregator: krum: needs n >= 2f + 3, got n=4, f=2\n", refused.err());
    assertTrue(Files.readString(err).endsWith("\n" + refused.err()), Files.readString(err));
  }

  @ParameterizedTest
  @ValueSource(strings = {"stdout-to", "stderr-to", "evaluation-file"})
  void aRunsRecordsAreNoPlaceForAnythingElse(String option) throws IOException {
    Path json = folder.resolve("run.json");
    Files.writeString(json, "{}");
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--experiment logreg --aggregator average --nb-workers 4 --max-step 1"
                    + " --no-progress --checkpoint-dir - --%s %s".formatted(option, json)));

    assertEquals(2, outcome.status(), outcome.err());
    assertEquals(
        "error: --%s %s: a run's records are there; name another file%n".formatted(option, json),
        outcome.err());
    assertEquals("{}", Files.readString(json));
  }

  @Test
  void aFileThatStandardErrorCannotGoToIsAMistake() throws IOException {
    Path loop = folder.resolve("loop");
    Files.createSymbolicLink(loop, loop);
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--experiment logreg --aggregator average --nb-workers 4 --max-step 1"
                    + " --no-progress --checkpoint-dir - --stderr-to "
                    + loop));

    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(
        outcome.err().startsWith("error: --stderr-to " + loop + ": cannot be written: "),
        outcome.err());
  }

  @Test
  void theTimelineHasEveryGradientAndPhase() throws IOException {
    Path file = folder.resolve("new/trace.json");
    String run =
        "--experiment logreg --aggregator average --nb-workers 3 --max-step 2 --checkpoint-dir - --trace ";
    Outcome outcome = Runs.run(RunFiles.words(run + file));
    assertEquals(0, outcome.status(), outcome.err());
    List<String> names =
        JsonParser.parseString(Files.readString(file)).getAsJsonArray().asList().stream()
            .map(event -> event.getAsJsonObject().get("name").getAsString())
            .toList();
    assertEquals(
        List.of(6, 2, 2, 2),
        Stream.of("gradient", "aggregate", "apply", "step")
            .map(name -> Collections.frequency(names, name))
            .toList());
    // An idle thread may have read each worker's batch for the step after the last
    int batches = Collections.frequency(names, "batch");
    assertTrue(batches >= 6 && batches <= 6 + 3, names::toString);
    assertEquals(2, Runs.run(RunFiles.words(run + folder)).status());
    assertEquals(
        2,
        Runs.run(
                RunFiles.words(
                    run.replace("dir -", "dir " + folder) + folder.resolve("metrics.csv")))
            .status());
    assertThrows(UserException.class, () -> OutputPlace.checkFile("trace", Path.of("/dev/null")));
  }
}
