package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.contents;
import static dev.garrison.tools.upgrade.StoredFolder.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Iterables;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.Main;
import dev.garrison.tools.replay.Replay;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Under {@code --init-from}, 0.4.0 took the new table's scaling, and 0.5.0 the model's. 0.6.0
 * rescales the columns that are far off.
 */
@Tag("gate")
class StoredFineTuningTest {
  @TempDir private Path folder;

  private static void assertLoss(Path eval, double actual) throws IOException {
    double loss = Iterables.getLast(EvaluationFile.read(eval)).metrics().get(EvaluationLine.LOSS);
    // The result line has four decimals, and a large loss has fewer exact ones
    assertEquals(loss, actual, 1e-4 * Math.max(1, loss));
  }

  @ParameterizedTest
  @ValueSource(strings = {"49a17966/yen", "0532cd6c/yen", "93f77dac/yen"})
  void aRunIsVerifiedRepeatedAndResumedByItsOwnSchema(String name) throws IOException {
    StoredFolder run = StoredFolder.copy(name, folder);
    run(0, Replay.class, run.dir(), "--verify", "..");
    Path repeated = folder.resolve("repeated");
    assertLoss(
        run.dir().resolve("eval"),
        run(0, Main.class, "--from", run.dir(), "--checkpoint-dir", repeated).result("loss"));
    assertLoss(
        run.dir().resolve("eval"),
        run(0, Main.class, "--from", repeated.resolve("run.json"), "--checkpoint-dir", "-")
            .result("loss"));
    assertEquals(contents(run.original()), contents(run.dir()));

    assertLoss(Path.of(run.original() + ".resumed"), run.again(0).result("loss"));
    run(0, Replay.class, run.dir(), "--verify", "..");
    run(0, Replay.class, run.dir(), "--verify", "2..");
  }
}
