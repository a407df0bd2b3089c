package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.cluster.Assignments;
import dev.garrison.runner.trainers.PeerModels;
import dev.garrison.runner.weights.StoredModel;
import dev.garrison.testing.Outcome;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The statistics of batch normalization. Those of this model depend on the batches alone. */
class RunningAveragesTest {
  private static final String RUN = "--experiment " + CentredModel.EXPERIMENT + " --lr 1 ";
  private static final String MEAN = "--aggregator average --state-aggregator average";

  /** A few means of values near 1, in different orders. */
  private static final float ROUNDING = 1e-6f;

  private static float[] averages(float[] model) {
    return Arrays.copyOfRange(model, model.length - 4, model.length);
  }

  private static float[] averages(String options, int steps) {
    return averages(Stepper.train(RUN + options, steps));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        MEAN + " --trainer asynchronous --buffer 4",
        MEAN + " --trainer replicated-servers",
        "--trainer peer-to-peer",
        "--trainer peer-to-peer,algorithm:mozi --worker-clip 1"
      })
  @Tag("gate")
  void everyTrainerFindsThoseOfOneServerAndTakesOverTrainedOnes(String trainer) {
    String command = RUN + "--nb-workers 4 " + trainer;
    assertArrayEquals(
        averages("--nb-workers 4 " + MEAN, 3), averages(Stepper.train(command, 3)), ROUNDING);
    Stepper.assertResumes(command);
    try (Stepper run = new Stepper(command)) {
      run.trainer.initializeTrained(new float[12], new float[] {1, 2, 3, 4});
      assertArrayEquals(new float[] {1, 2, 3, 4}, averages(run.model()));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {MEAN, "--trainer peer-to-peer"})
  void theyDecayWithEveryLocalStep(String trainer) {
    assertArrayEquals(
        averages("--nb-workers 3 " + MEAN, 10),
        averages("--nb-workers 3 --local-steps 5 --local-learning-rate 0.1 " + trainer, 2),
        ROUNDING);
  }

  /** Peers show what each worker reports. */
  @Test
  void workersCountByTheirWeights() {
    String uneven = "--nb-workers 3 --partition dirichlet,alpha:1 ";
    float[] expected = new float[4];
    try (Stepper run = new Stepper(RUN + uneven + "--trainer peer-to-peer");
        PeerModels peers = run.start().advance(1).trainer.peers().orElseThrow()) {
      Assignments shares = run.trainer.assignments();
      peers
          .models()
          .forEach((id, model) ->
              Vectors.axpy(
                  (float) shares.weights()[id] / shares.examples(),
                  averages(StoredModel.flatten(model)),
                  expected));
      assertTrue(Vectors.squaredDistance(expected, averages(run.model())) > 1e-6, "weights matter");
    }
    assertArrayEquals(expected, averages(uneven + MEAN + " --weights examples", 1), ROUNDING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--state-aggregator cge", "--f 2"})
  void aRuleThatCannotWeighThemSaysSo(String options) {
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                RUN
                    + "--nb-workers 5 --partition dirichlet,alpha:0.5 --aggregator average --weights examples --max-step 1 --checkpoint-dir - "
                    + options));
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains("the running averages ignore --weights"), outcome.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicated-servers --aggregator median", "peer-to-peer,graph:complete"})
  void liarsDoNotPoisonThem(String trainer) {
    String attacked =
        "--nb-workers 7 --f 2 --attack little --nb-real-byz-workers 1 --local-attack false-averages --nb-local-byz-workers 1 --trainer ";
    for (float mean : averages(attacked + trainer, 3)) {
      assertEquals(0, mean, 1, "the inputs are centred near zero");
    }
  }
}
