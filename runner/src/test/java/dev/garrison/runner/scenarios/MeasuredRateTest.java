package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.options.Flags;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run that names its rule and no rate. At the rate 0.001, none of these reaches 0.3. */
@Tag("gate")
class MeasuredRateTest {
  private static final String DIGITS =
      "--dataset digits --model jvm-logistic --nb-workers 7 --evaluation-delta -1 --summary-dir -"
          + " --no-progress ";
  private static final String MEDIAN = "--f 1 --aggregator median ";

  @TempDir private Path folder;

  private static Outcome train(String options, Object dir) {
    Outcome outcome = Runs.run(RunFiles.words(DIGITS + options, "--checkpoint-dir", "" + dir));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        MEDIAN,
        "--aggregator average --optimizer momentum",
        "--f 1 --trainer peer-to-peer,graph:complete"
      })
  void itLearns(String defence) {
    Outcome outcome = train(defence.strip() + " --max-step 100", "-");
    assertTrue(outcome.out().startsWith("chosen: --learning-rate "), outcome.out());
    assertTrue(outcome.result("top1-X-acc") > 0.74, outcome.out());
  }

  @Test
  void aResumedRunKeepsItsRateAndTheChosenOptionRepeatsIt() throws IOException {
    Path measured = folder.resolve("measured");
    train(MEDIAN + "--until-step 12", measured);
    String rate = SavedRun.read(measured).options().text(Flags.LEARNING_RATE.name()).orElseThrow();
    train(MEDIAN + "--until-step 60", measured);
    Path given = folder.resolve("given");
    assertFalse(train(MEDIAN + "--until-step 60 --lr " + rate, given).out().contains("chosen:"));
    assertArrayEquals(
        RunFiles.vectors(given).get("parameters"), RunFiles.vectors(measured).get("parameters"));
  }

  @Test
  void aPrivateRunLearnsWithoutATrial() {
    Outcome outcome = train(MEDIAN + "--privacy rate:0.2,noise:1 --max-step 40", "-");
    assertTrue(outcome.result("top1-X-acc") > 0.5, outcome.out());
  }

  @Test
  void deltasAreStillAppliedInFull() {
    String options = MEDIAN + "--local-steps 2 --local-learning-rate 0.1 --max-step 2";
    assertFalse(train(options, "-").out().contains("chosen:"));
  }
}
