package dev.garrison.compare.sweep.results;

import com.google.common.collect.Lists;
import com.google.common.math.Stats;
import com.google.common.primitives.Doubles;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.NormalDistribution;
import org.apache.commons.statistics.distribution.TDistribution;

/** What a few seeds can say. All intervals are at 95%, all tests two-sided. Any thread. */
final class Statistics {
  /** The ends are NaN for a single value. */
  record Interval(double mean, double low, double high) {}

  private static final double TAIL = 0.025;
  private static final int EXHAUSTIVE = 6;
  private static final int RESAMPLES = 10_000;
  private static final int MOST_FLIPS = 20;
  private static final double ROUNDING = 1e-12;
  private static final NormalDistribution NORMAL = NormalDistribution.of(0, 1);

  private Statistics() {}

  static double mean(double... values) {
    return Arrays.stream(values).average().orElse(Double.NaN);
  }

  static Interval student(double... values) {
    double mean = mean(values);
    double half =
        values.length < 2
            ? Double.NaN
            : TDistribution.of(values.length - 1).inverseSurvivalProbability(TAIL) * error(values);
    return new Interval(mean, mean - half, mean + half);
  }

  /** The mean, plus and minus the sample standard deviation. */
  static Interval deviation(double... values) {
    double mean = mean(values);
    double deviation = values.length < 2 ? Double.NaN : Stats.of(values).sampleStandardDeviation();
    return new Interval(mean, mean - deviation, mean + deviation);
  }

  private static double error(double[] values) {
    return Stats.of(values).sampleStandardDeviation() / Math.sqrt(values.length);
  }

  /** Efron's BCa, from all resamples of up to six values. It covers too little below ten. */
  static Interval bootstrap(double... values) {
    double mean = mean(values);
    if (values.length < 2 || !(error(values) > 0)) {
      return student(values);
    }
    double[] means = resampled(values);
    double bias =
        NORMAL.inverseCumulativeProbability(
            Arrays.stream(means)
                    .map(one ->
                        Math.abs(one - mean) <= ROUNDING * Math.abs(mean)
                            ? 0.5
                            : one < mean ? 1 : 0)
                    .sum()
                / means.length);
    double acceleration =
        Arrays.stream(values).map(x -> Math.pow(x - mean, 3)).sum()
            / (6 * Math.pow(Arrays.stream(values).map(x -> Math.pow(x - mean, 2)).sum(), 1.5));
    DoubleUnaryOperator end =
        level -> {
          double z = bias + NORMAL.inverseCumulativeProbability(level);
          double place =
              NORMAL.cumulativeProbability(bias + z / (1 - acceleration * z)) * (means.length - 1);
          int below = Math.min(means.length - 2, (int) place);
          return means[below] + (place - below) * (means[below + 1] - means[below]);
        };
    return new Interval(mean, end.applyAsDouble(TAIL), end.applyAsDouble(1 - TAIL));
  }

  private static double[] resampled(double[] values) {
    int n = values.length;
    SplittableRandom random = new SplittableRandom(0);
    DoubleStream means =
        n <= EXHAUSTIVE
            ? Lists.cartesianProduct(Collections.nCopies(n, Doubles.asList(values))).stream()
                .mapToDouble(Stats::meanOf)
            : IntStream.range(0, RESAMPLES)
                .mapToDouble(k -> random.ints(n, 0, n).mapToDouble(i -> values[i]).sum() / n);
    return means.sorted().toArray();
  }

  /**
   * The p-value of the paired t-test; NaN if the differences have no spread, unless all are zero.
   */
  static double paired(double... differences) {
    if (differences.length < 2) {
      return Double.NaN;
    }
    double mean = Math.abs(mean(differences));
    if (!(error(differences) > ROUNDING * mean)) {
      return mean == 0 ? 1 : Double.NaN;
    }
    return 2
        * TDistribution.of(differences.length - 1).survivalProbability(mean / error(differences));
  }

  /**
   * The exact p-value over all patterns of signs, which assumes no distribution; NaN above twenty
   * differences.
   */
  static double signFlip(double... differences) {
    int n = differences.length;
    double seen = Math.abs(mean(differences));
    if (n > MOST_FLIPS || !Double.isFinite(seen)) {
      return Double.NaN;
    }
    return (double)
            IntStream.range(0, 1 << n)
                .filter(signs ->
                    Math.abs(
                                IntStream.range(0, n)
                                    .mapToDouble(i ->
                                        (signs >> i) % 2 == 0 ? differences[i] : -differences[i])
                                    .sum())
                            / n
                        >= seen - ROUNDING)
                .count()
        / (1 << n);
  }

  /** Holm's correction for many comparisons. A NaN stays, and counts as a comparison. */
  static double[] holm(double... raw) {
    double[] adjusted = new double[raw.length];
    double running = 0;
    int left = raw.length;
    for (int i :
        IntStream.range(0, raw.length)
            .boxed()
            .sorted(Comparator.comparingDouble(k -> raw[k]))
            .toList()) {
      running = Math.max(running, Math.min(1, left-- * raw[i]));
      adjusted[i] = running;
    }
    return adjusted;
  }
}
