package dev.garrison.runner.recommendation;

import com.google.common.math.Quantiles;
import com.google.common.math.Stats;
import dev.garrison.experiments.Dataset;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Allows for a regression whose labels are not standardized, by the server's own test labels. */
final class LabelScale {
  private LabelScale() {}

  /**
   * Returns the gradient norm that counts as 1. Steps of length 1 would not reach the large weights
   * that large labels need. A net shares that growth among its layers.
   */
  static double gradientUnit(Choices run) {
    double[] magnitudes = labels(run).map(Math::abs).toArray();
    double scale =
        magnitudes.length == 0 ? 1 : Quantiles.quartiles().index(3).computeInPlace(magnitudes);
    return scale > 2 ? (run.isLinear() ? scale : Math.sqrt(scale)) : 1;
  }

  /** Returns a factor for a net's weight decay, which would outweigh a signal in tiny labels. */
  static double decayFactor(Choices run) {
    Stats labels = Stats.of(labels(run));
    return labels.count() < 2 || run.isLinear()
        ? 1
        : Math.min(1, 2 * labels.populationStandardDeviation());
  }

  private static DoubleStream labels(Choices run) {
    Dataset test = run.experiment().test();
    return test.shape().isClassification() || !run.mayReadData()
        ? DoubleStream.empty()
        : IntStream.range(0, test.size()).mapToDouble(test::target).filter(Double::isFinite);
  }
}
