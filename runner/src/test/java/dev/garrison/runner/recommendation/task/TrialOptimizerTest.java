package dev.garrison.runner.recommendation.task;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.garrison.cluster.update.WorkerMomentum;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.optimizers.Optimizer;
import dev.garrison.runner.optimizers.ServerGraph;
import dev.garrison.runner.scenarios.Stepper;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialOptimizerTest {
  private static final int DIMENSION = 37;
  private static final int BIASES = 3;

  @ParameterizedTest
  @CsvSource({"0, 0", "0.25, 0", "0.02, 0.05"})
  void agreesWithTheMomentumAndTheOptimizerThatTheRunGets(double decay, double l1) {
    PluginSpec spec = PluginSpec.parse(ChosenOptions.adam(decay) + ",undecayed:" + BIASES);
    Optimizer adam = Stepper.REGISTRY.create(Optimizer.KIND, spec, Bindings.none());
    WorkerMomentum momentum = new WorkerMomentum(0.9f, false, false);
    float[] velocity = new float[DIMENSION];
    Recipe recipe = new Recipe("jvm-logistic", decay, l1, 0.01, 60, 4, false);
    TrialOptimizer trial = new TrialOptimizer(recipe, DIMENSION, BIASES);
    Random random = new Random(1);
    float[] tried = draw(random);
    float[] real = tried.clone();

    try (ServerGraph server = new ServerGraph(adam, DIMENSION, 1)) {
      server.initialize(real);
      for (int step = 1; step <= recipe.steps(); step++) {
        float[] gradient = draw(random);
        float rate = (float) recipe.rate() * 20 / (20 + step);
        trial.step(tried, gradient, rate, step);

        for (int k = 0; k < DIMENSION; k++) {
          gradient[k] += (float) l1 * Math.signum(real[k]);
        }
        momentum.apply(gradient, velocity, () -> random);
        try (Parameters next = server.apply(gradient, rate, step)) {
          real = next.toArray();
        }
        // A trial computes in doubles, and the run in floats. One step moves a weight by about 0.01
        assertArrayEquals(real, tried, 1e-5f, "step " + step);
      }
    }
  }

  private static float[] draw(Random random) {
    float[] values = new float[DIMENSION];
    for (int k = 0; k < DIMENSION; k++) {
      values[k] = random.nextFloat() - 0.5f;
    }
    return values;
  }
}
