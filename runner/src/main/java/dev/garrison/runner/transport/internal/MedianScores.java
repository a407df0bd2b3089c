package dev.garrison.runner.transport.internal;

import com.google.common.math.Quantiles;
import dev.garrison.experiments.Evaluation;
import dev.garrison.runner.transport.Evaluator;
import java.util.List;
import java.util.OptionalDouble;

/** Summarizes what sites claim about a model. */
final class MedianScores {
  private MedianScores() {}

  /**
   * The medians. Up to f losses that are not finite may be lies, and do not count as a divergence.
   */
  static Evaluation of(List<Evaluation> claims, int f) {
    List<Evaluation> finite =
        claims.stream().filter(claim -> Double.isFinite(claim.loss())).toList();
    List<Evaluation> counted = claims.size() - finite.size() <= f ? finite : claims;
    if (counted.isEmpty()) {
      return Evaluator.UNSCORED;
    }
    double[] losses =
        counted.stream()
            .mapToDouble(
                claim -> Double.isFinite(claim.loss()) ? claim.loss() : Double.POSITIVE_INFINITY)
            .toArray();
    double[] accuracies =
        counted.stream().flatMapToDouble(claim -> claim.accuracy().stream()).toArray();
    return new Evaluation(
        Quantiles.median().compute(losses),
        2 * accuracies.length > counted.size()
            ? OptionalDouble.of(Quantiles.median().compute(accuracies))
            : OptionalDouble.empty());
  }
}
