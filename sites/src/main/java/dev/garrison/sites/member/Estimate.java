package dev.garrison.sites.member;

import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;

/** A score on a sample of examples, with its 95% confidence interval. */
public record Estimate(double value, double low, double high) {
  /** The normal distribution's quantile of 0.975. */
  private static final double Z = 1.959963984540054;

  private static final int RESAMPLES = 2000;

  /** A share with Wilson's score interval, which also holds near 0 and 1. */
  static Estimate ofShare(long hits, int count) {
    double share = (double) hits / count;
    double centre = (hits + Z * Z / 2) / (count + Z * Z);
    double half = Z * Math.sqrt(hits * (1 - share) + Z * Z / 4) / (count + Z * Z);
    return new Estimate(share, Math.max(0, centre - half), Math.min(1, centre + half));
  }

  /** A root mean square with a seeded percentile bootstrap. One error bounds nothing. */
  static Estimate ofErrors(double[] errors) {
    double value = rootMeanSquare(Arrays.stream(errors));
    if (errors.length == 1) {
      return new Estimate(value, 0, Double.POSITIVE_INFINITY);
    }
    SplittableRandom random = new Seed(0).derive("bootstrap").random();
    double[] resampled = new double[RESAMPLES];
    Arrays.setAll(
        resampled,
        k ->
            rootMeanSquare(
                random.ints(errors.length, 0, errors.length).mapToDouble(i -> errors[i])));
    Arrays.sort(resampled);
    return new Estimate(
        value, resampled[RESAMPLES / 40], resampled[RESAMPLES - 1 - RESAMPLES / 40]);
  }

  private static double rootMeanSquare(DoubleStream errors) {
    return Math.sqrt(errors.map(error -> error * error).average().orElseThrow());
  }
}
