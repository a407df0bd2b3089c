package dev.garrison.runner.transport.sites;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.math.Quantiles;
import dev.garrison.cluster.WithheldLoss;
import dev.garrison.experiments.Evaluation;
import dev.garrison.results.scores.ScoreLines;
import dev.garrison.runner.transport.Evaluator;
import dev.garrison.sites.federation.SiteScores;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** Summarizes what sites claim about a model. */
final class MedianScores {
  private MedianScores() {}

  /**
   * The medians. Up to f losses that are not finite may be lies, and do not count as a divergence.
   */
  static Evaluation of(List<Evaluation> claims, int f) {
    List<Evaluation> finite =
        claims.stream()
            .filter(claim -> Double.isFinite(claim.loss()) || WithheldLoss.is(claim.loss()))
            .toList();
    List<Evaluation> counted = claims.size() - finite.size() <= f ? finite : claims;
    if (counted.isEmpty()) {
      return Evaluator.UNSCORED;
    }
    double[] losses =
        counted.stream()
            .filter(claim -> !WithheldLoss.is(claim.loss()))
            .mapToDouble(
                claim -> Double.isFinite(claim.loss()) ? claim.loss() : Double.POSITIVE_INFINITY)
            .toArray();
    double[] accuracies =
        counted.stream().flatMapToDouble(claim -> claim.accuracy().stream()).toArray();
    return new Evaluation(
        2 * losses.length > counted.size()
            ? Quantiles.median().compute(losses)
            : WithheldLoss.DOUBLE,
        2 * accuracies.length > counted.size()
            ? OptionalDouble.of(Quantiles.median().compute(accuracies))
            : OptionalDouble.empty());
  }

  /**
   * The median of each named score that most sites report, and more than f: honest sites may send
   * no scores at all.
   */
  static Map<String, Double> named(List<SiteScores> claims, int f) {
    Map<String, List<Double>> byName = new TreeMap<>();
    for (SiteScores claim : claims) {
      claim
          .metrics()
          .forEach((name, value) ->
              byName
                  .computeIfAbsent(ScoreLines.MEDIAN_SITE + name, first -> new ArrayList<>())
                  .add(value));
    }
    byName.values().removeIf(values -> values.size() <= f || 2 * values.size() <= claims.size());
    // The middle of two huge values may overflow
    return ImmutableMap.copyOf(
        Maps.filterValues(
            Maps.transformValues(byName, values -> Quantiles.median().compute(values)),
            Double::isFinite));
  }
}
