package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.trainers.StepReport;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The server's rate and the length of an epoch, where workers make local steps. */
class LocalStepDefaultsTest {
  private static final String RUN =
      "--dataset blobs,features:4,classes:3 --model jvm-logistic --nb-workers 3 --local-steps 2 --local-learning-rate 0.1";
  private static final String SERVED = RUN + " --aggregator average";

  @ParameterizedTest
  @ValueSource(strings = {"", " --trainer asynchronous", " --optimizer sgd"})
  void plainSgdAppliesTheWholeDifference(String more) {
    assertArrayEquals(Stepper.train(SERVED + more + " --lr 1", 2), Stepper.train(SERVED + more, 2));
  }

  @ParameterizedTest
  @CsvSource({
    "--aggregator average --lr exponential, next to nothing",
    "--trainer peer-to-peer --lr 0.5, --learning-rate: ignored"
  })
  void theRunSaysWhatBecomesOfTheRate(String more, String said) {
    Outcome outcome = Runs.run(RunFiles.words(RUN + " --max-step 1 --checkpoint-dir - " + more));
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains(said), outcome.err());
  }

  @Test
  void anotherOptimizerGetsARateThatAppliesTheDifference() {
    Outcome outcome =
        Runs.run(RunFiles.words(SERVED + " --optimizer momentum --max-step 1 --checkpoint-dir -"));
    assertEquals(0, outcome.status(), outcome.err());
    assertEquals("chosen: --learning-rate 0.1", outcome.out().lines().findFirst().orElseThrow());
    assertFalse(outcome.err().contains("next to nothing"), outcome.err());
  }

  /** Digits has 10,000 examples and batches of 32: five epochs are ⌈50000 / (32 K m)⌉ steps. */
  @ParameterizedTest
  @CsvSource({
    "6, --nb-workers 10 --local-steps 30 --aggregator average",
    "1, --nb-workers 100 --local-steps 16 --aggregator average",
    "18, --nb-workers 10 --local-steps 30 --aggregator average --participation 3",
    "11, --nb-workers 10 --local-steps 30 --aggregator average --trainer asynchronous",
    "6, --nb-workers 10 --local-steps 30 --trainer peer-to-peer"
  })
  @QuickCases(1)
  @Tag("gate")
  void epochsAreRoundedOnce(int steps, String more) {
    assertEquals(
        steps,
        Runs.run(
                RunFiles.words(
                    "--model jvm-logistic --local-learning-rate 0.1 --epochs 5 --evaluation-delta -1 --checkpoint-dir - "
                        + more))
            .result("step"));
  }

  /**
   * A step is 0.8 epochs of 12,000 blobs, so the fourth is the first to begin after two of them.
   */
  @Test
  void aScheduleCountsTheSameEpochs() {
    try (Stepper run =
        new Stepper(
            "--dataset blobs,features:4,classes:3 --model jvm-logistic --nb-workers 10 --aggregator average --local-steps 30 --local-learning-rate 0.1 --lr step-decay,initial-rate:1,decay-step:2")) {
      assertEquals(
          List.of(1f, 1f, 1f, 0.1f),
          run.start().advance(4).reports.stream().map(StepReport::learningRate).toList());
    }
  }
}
