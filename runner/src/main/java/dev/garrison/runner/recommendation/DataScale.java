package dev.garrison.runner.recommendation;

import com.google.common.math.Quantiles;
import com.google.common.primitives.Doubles;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.internal.ComputedInPython;
import java.util.stream.IntStream;

/** Fits the length of the steps to the size and the scale of a server's own data. */
final class DataScale {
  private static final int SAMPLE = 64;

  /** Standardized inputs and scaled pixels have a lower mean magnitude. */
  private static final double UNSCALED = 2;

  private DataScale() {}

  /**
   * A factor for the peak rate. A long run gets no farther than one of 300 steps or 100 passes
   * would at rate 1, or a net would memorize its rows.
   *
   * @param mayRise whether the update is known to be stable at a higher rate
   */
  static double rateFactor(Choices run, long steps, boolean mayRise) {
    if (steps <= 0 || !run.mayReadData()) {
      return 1;
    }
    Experiment experiment = run.experiment();
    double stepsPerPass =
        (double) experiment.train().size()
            / experiment.batchSize()
            / run.config.rounds().participants();
    return Doubles.constrainToRange(
        Math.max(300, 100 * stepsPerPass) / steps,
        0.1,
        mayRise ? greatestFactor(experiment, steps) : 1);
  }

  /**
   * The loss is flatter with more classes, so a short run needs a higher rate. That would kill the
   * units of a deep net, or of one with unscaled inputs.
   */
  private static double greatestFactor(Experiment experiment, long steps) {
    DataShape shape = experiment.train().shape();
    double factor = Doubles.min(3, shape.classes() / 3.0, 1500.0 / steps);
    boolean shallow = experiment.model().weights(shape).size() <= 4;
    // Only Python sees the inputs of its models
    return factor > 1
            && shallow
            && !(experiment.model() instanceof ComputedInPython)
            && isScaled(experiment.test())
        ? factor
        : 1;
  }

  private static boolean isScaled(Dataset test) {
    if (test.size() == 0) {
      return false;
    }
    Batch batch = new Batch(test.shape(), Math.min(SAMPLE, test.size()));
    try (BatchSampler sampler =
        new BatchSampler(
            test, IntStream.range(0, test.size()).toArray(), new Seed(0), BatchOrder.SHUFFLED)) {
      sampler.fill(0, batch);
    }
    float[] inputs = batch.inputs();
    return IntStream.range(0, inputs.length).mapToDouble(k -> Math.abs(inputs[k])).sum()
        < UNSCALED * inputs.length;
  }

  /**
   * Steps of length 1 would not reach the large weights that an unscaled regression needs. A net
   * shares that growth among its layers. The scale comes from the server's own test examples.
   */
  static double clip(Choices run) {
    Experiment experiment = run.experiment();
    DataShape shape = experiment.train().shape();
    if (shape.isClassification() || !run.mayReadData() || experiment.test().size() == 0) {
      return 1;
    }
    Dataset test = experiment.test();
    double scale =
        Quantiles.quartiles()
            .index(3)
            .computeInPlace(
                IntStream.range(0, test.size())
                    .mapToDouble(row -> Math.abs(test.target(row)))
                    .toArray());
    boolean linear = experiment.model().weights(shape).size() <= 2;
    return Double.isFinite(scale) && scale > 2 ? (linear ? scale : Math.sqrt(scale)) : 1;
  }
}
