package dev.garrison.data.sources;

import com.google.common.math.Stats;
import dev.garrison.data.statistics.Medians;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * Says where the sources' true values lie, and how far they differ beyond their sampling errors. A
 * minority cannot move it far.
 */
record Spread(double centre, double deviation) {
  /** The median of the absolute value of a standard normal variable. */
  private static final double QUARTILE = 0.6745;

  /** The chance that one check accuses any of a table's honest sources, if errors were normal. */
  private static final double FALSE_ALARMS = 0.005;

  /** One source's value, with its standard error. */
  record Estimate(double value, double error) {}

  /** Takes an estimate from each source. Returns zeros if there is none. */
  static <T> Spread of(Collection<T> sources, Function<T, Estimate> estimate) {
    List<Estimate> estimates = sources.stream().map(estimate).toList();
    double centre = Medians.of(estimates.stream().mapToDouble(Estimate::value));
    double variance =
        Medians.of(
            estimates.stream()
                .mapToDouble(
                    own -> square((own.value() - centre) / QUARTILE) - square(own.error())));
    return new Spread(centre, Math.sqrt(Math.max(0, variance)));
  }

  /** Returns the mean of two or more standardized values, in its standard errors. */
  static double errorsFromZero(Stats values) {
    return values.mean()
        * Math.sqrt((double) values.count())
        / Math.max(1e-3, values.sampleStandardDeviation());
  }

  static double square(double value) {
    return value * value;
  }

  /** Returns the standard errors that a finding needs among so many tests. */
  static double threshold(double tests) {
    return Math.max(3, standardErrors(StrictMath.log(FALSE_ALARMS / Math.max(1, tests))));
  }

  /** Approximates the normal quantile of a small probability, which is given as its logarithm. */
  static double standardErrors(double logProbability) {
    double twice = -2 * logProbability;
    return twice < 3 ? 0 : Math.sqrt(twice - StrictMath.log(2 * Math.PI * twice));
  }
}
