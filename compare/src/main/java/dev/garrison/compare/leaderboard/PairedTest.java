package dev.garrison.compare.leaderboard;

import com.google.common.math.Quantiles;
import com.google.common.math.Stats;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * Tells whether two rows' scores differ, by a two-sided t-test at 5% that is paired by seed.
 *
 * <p>With the differences d of k seeds, two rows differ if |mean(d)| > t(k − 1) · s / √k. Here s is
 * the sample standard deviation of d, but at least the median of that deviation over all pairs of
 * the table. A few seeds can agree by chance, and would otherwise set any tiny gap apart.
 */
final class PairedTest {
  private static final double TAIL = 0.025;

  private final double typicalDeviation;

  /** Takes the scores of all rows, each with the same seeds in the same order. */
  PairedTest(List<double[]> rows) {
    double[] deviations =
        IntStream.range(0, rows.size())
            .boxed()
            .flatMap(first ->
                rows.subList(0, first).stream().map(row -> differences(rows.get(first), row)))
            .filter(differences -> differences.count() > 1)
            .mapToDouble(Stats::sampleStandardDeviation)
            .toArray();
    typicalDeviation = deviations.length == 0 ? 0 : Quantiles.median().compute(deviations);
  }

  /** Returns whether they differ, which a single seed never shows. */
  boolean differ(double[] first, double[] second) {
    Stats differences = differences(first, second);
    long seeds = differences.count();
    if (seeds < 2) {
      return false;
    }
    double deviation = Math.max(differences.sampleStandardDeviation(), typicalDeviation);
    double critical = TDistribution.of(seeds - 1.0).inverseSurvivalProbability(TAIL);
    return Math.abs(differences.mean()) > critical * deviation / Math.sqrt((double) seeds);
  }

  private static Stats differences(double[] first, double[] second) {
    return Stats.of(IntStream.range(0, first.length).mapToDouble(k -> first[k] - second[k]));
  }
}
