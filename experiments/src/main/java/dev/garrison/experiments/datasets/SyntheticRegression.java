package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;

/**
 * Two regressions on made-up data: 10,000 samples of 20 features x ~ N(0, Σ), Σ_ij = 0.3^|i−j|, and
 * a truth w0 ~ N(2, 1)^20.
 *
 * <ul>
 *   <li>linear: y = x·w0 + 0.5·N(0, 1)
 *   <li>logistic: y ~ Bernoulli(σ(x·w0))
 * </ul>
 *
 * The first 80% train, the rest tests. Features are standardized with mean and standard deviation
 * of the training samples, targets are left as they are. The same bits for the same seed on every
 * machine.
 */
public final class SyntheticRegression {
  private static final int SAMPLES = 10_000;
  private static final int TRAIN = 8_000;
  private static final int FEATURES = 20;
  private static final double CORRELATION = 0.3;
  private static final double NOISE = 0.5;

  private SyntheticRegression() {}

  /** The linear regression: one real value per example. */
  public static Split linear(Seed seed) {
    SplittableRandom random = seed.derive("noise").random();
    return draw(seed, 0, score -> score + NOISE * Draws.normal(random));
  }

  /** The logistic regression: classes 0 and 1. */
  public static Split logistic(Seed seed) {
    SplittableRandom random = seed.derive("coin").random();
    return draw(seed, 2, score -> Draws.uniform(random) < 1 / (1 + StrictMath.exp(-score)) ? 1 : 0);
  }

  private static double[] truth(Seed seed) {
    SplittableRandom random = seed.derive("truth").random();
    double[] truth = new double[FEATURES];
    for (int j = 0; j < FEATURES; j++) {
      truth[j] = 2 + Draws.normal(random);
    }
    return truth;
  }

  private static double[][] features(Seed seed) {
    SplittableRandom random = seed.derive("features").random();
    double[][] x = new double[SAMPLES][FEATURES];
    // This covariance's Cholesky factor, applied: each feature from the one before and fresh noise.
    double fresh = Math.sqrt(1 - CORRELATION * CORRELATION);
    for (double[] row : x) {
      row[0] = Draws.normal(random);
      for (int j = 1; j < FEATURES; j++) {
        row[j] = CORRELATION * row[j - 1] + fresh * Draws.normal(random);
      }
    }
    return x;
  }

  private static double dot(double[] x, double[] w) {
    double sum = 0;
    for (int j = 0; j < x.length; j++) {
      sum += x[j] * w[j];
    }
    return sum;
  }

  /** Makes each sample's target of its product with the truth. */
  private static Split draw(Seed seed, int classes, DoubleUnaryOperator target) {
    double[][] x = features(seed);
    double[] truth = truth(seed);
    float[] y = new float[SAMPLES];
    for (int i = 0; i < SAMPLES; i++) {
      y[i] = (float) target.applyAsDouble(dot(x[i], truth));
    }
    float[] inputs = standardized(x);
    DataShape shape = new DataShape(ImmutableList.of(FEATURES), classes);
    int cut = TRAIN * FEATURES;
    return new Split(
        new TableDataset(
            shape, Arrays.copyOfRange(inputs, 0, cut), Arrays.copyOfRange(y, 0, TRAIN)),
        new TableDataset(
            shape,
            Arrays.copyOfRange(inputs, cut, inputs.length),
            Arrays.copyOfRange(y, TRAIN, SAMPLES)));
  }

  private static float[] standardized(double[][] x) {
    float[] inputs = new float[SAMPLES * FEATURES];
    for (int j = 0; j < FEATURES; j++) {
      double mean = 0;
      for (int i = 0; i < TRAIN; i++) {
        mean += x[i][j] / TRAIN;
      }
      double variance = 0;
      for (int i = 0; i < TRAIN; i++) {
        variance += (x[i][j] - mean) * (x[i][j] - mean) / TRAIN;
      }
      double scale = 1 / Math.sqrt(variance);
      for (int i = 0; i < SAMPLES; i++) {
        inputs[i * FEATURES + j] = (float) ((x[i][j] - mean) * scale);
      }
    }
    return inputs;
  }
}
