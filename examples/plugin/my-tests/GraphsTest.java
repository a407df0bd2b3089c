package org.example;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Cohort;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.training.Training;
import org.junit.jupiter.api.Test;

class GraphsTest {
  @Test
  void theMedianIgnoresAHostileRow() {
    try (GraphMedian rule = new GraphMedian(new Cohort(3, 1))) {
      float[][] rows = {{1, 5}, {2, 6}, {Float.NaN, Float.NEGATIVE_INFINITY}};
      assertArrayEquals(new float[] {2, 5}, rule.aggregate(rows));
    }
  }

  @Test
  void theExperimentIsLearntUnderAttack() {
    RunConfig config =
        RunConfig.builder()
            .experiment(Echoes.class.getName())
            .aggregator(GraphMedian.class.getName())
            .workers(5)
            .declaredByzantine(1)
            .attack("reverse", 1)
            .learningRate("fixed,initial-rate:0.05")
            .steps(200)
            .withoutFiles()
            .quiet()
            .build();
    // Guessing gives a third
    assertTrue(Training.run(config).evaluation().accuracy().orElseThrow() > 0.9);
  }
}
