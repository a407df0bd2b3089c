package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.experiments.Evaluation;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.stored.Corrections;
import dev.garrison.runner.training.Training;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Known results of rules and models under local steps and client sampling. */
class FederatedRulesTest {
  private static Evaluation result(String command) {
    String quiet = " --checkpoint-dir - --no-progress --evaluation-delta -1";
    return Training.run(
            ((Request.Run) Request.parse(RunFiles.words(command + quiet)).action()).config())
        .evaluation();
  }

  /** The loss of plain steps at that rate, to its four decimals. */
  @Test
  void fltrustTakesStepsOfTheLocalRate() {
    String command =
        "--dataset linreg --nb-workers 5 --aggregator fltrust --local-steps 1 --local-learning-rate 0.01 --lr 1 --max-step 100";
    assertEquals(1.2657, result(command).loss(), 1e-4);
  }

  /** Without sampling it reaches 76%, and a model that the sybils own 10%. */
  @Test
  @Tag("long")
  void foolsgoldStopsSybilsThatAreSampledAlone() {
    String command =
        "--dataset digits --model jvm-logistic --nb-workers 30 --f 3 --nb-real-byz-workers 3 --byzantine-ids 27,28,29"
            + " --attack reverse --aggregator foolsgold --participation 10 --lr 0.1 --max-step 150";
    double accuracy = result(command).accuracy().orElseThrow();
    assertTrue(accuracy > 0.7, "" + accuracy);
  }

  /** The accuracy of 200 plain steps; another processor may classify a few examples differently. */
  @Test
  @Tag("long")
  void oneWorkersLocalStepsNormalizeAsPlainStepsDo() {
    String command =
        "--dataset digits --model cnn-norm --batch-size 16 --aggregator average --nb-workers 1"
            + " --local-steps 50 --local-learning-rate 0.05 --lr 1 --max-step 4";
    assertEquals(0.953, result(command).accuracy().orElseThrow(), 0.003);
  }

  @Test
  void onlyOldRunsThatACorrectionTouchesAreToldOfIt() {
    JsonObject identity =
        JsonParser.parseString("{aggregator: {name: fltrust, args: {}}}").getAsJsonObject();
    assertEquals(List.of(), Corrections.since(Stepper.REGISTRY, 2, identity));
    assertEquals(Optional.empty(), Corrections.ofRunningAverages(2, identity));
    identity.addProperty("local-steps", 2);
    assertLinesMatch(
        List.of("fltrust now makes .*"), Corrections.since(Stepper.REGISTRY, 2, identity));
    assertTrue(Corrections.ofRunningAverages(2, identity).isPresent());
    assertEquals(List.of(), Corrections.since(Stepper.REGISTRY, 3, identity));
    assertEquals(Optional.empty(), Corrections.ofRunningAverages(3, identity));
  }
}
