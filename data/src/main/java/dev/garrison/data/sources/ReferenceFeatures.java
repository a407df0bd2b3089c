package dev.garrison.data.sources;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Scaling;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Turns a row into the features of the {@link ReferenceModel}: a constant, the inputs, and random
 * hinges of one or two inputs, which let it see curves and interactions. All are bounded, so that
 * no cell outweighs the others. Not thread-safe.
 */
final class ReferenceFeatures {
  /** More inputs are added up in this many features. */
  private static final int MAX_INPUTS = 256;

  private static final int MAX_HINGES = 80;
  static final double MAX_INPUT = 4;
  private static final double MAX_LABEL = 8;

  private record Hinge(int first, int second, double weight, double bias) {}

  private final Dataset data;
  private final Batch batch;
  private final int inputs;
  private final Hinge[] hinges;
  private final double[] features;

  /** Further scalings, by the position of an input, or -1 for a real label. */
  private final Map<Integer, Scaling> rescaled;

  ReferenceFeatures(Dataset data, Map<Integer, Scaling> rescaled) {
    this.rescaled = rescaled;
    this.data = data;
    batch = new Batch(data.shape(), 1);
    inputs = Math.min(MAX_INPUTS, data.shape().features());
    hinges = new Hinge[Math.min(MAX_HINGES, 12 * inputs)];
    SplittableRandom random = new Seed(0).derive("hinges").random();
    for (int k = 0; k < hinges.length; k++) {
      hinges[k] =
          new Hinge(
              1 + k % inputs,
              1 + (int) (inputs * Draws.uniform(random)),
              k < inputs ? 0 : Math.signum(Draws.uniform(random) - 0.5),
              2 * Draws.uniform(random) - 1.2);
    }
    features = new double[1 + inputs + hinges.length];
  }

  int count() {
    return features.length;
  }

  boolean isHinge(int feature) {
    return feature > inputs;
  }

  /** Returns a row, which is valid until the next call. */
  Batch read(int row) {
    data.read(row, batch, 0);
    rescaled.forEach((input, scaling) -> {
      if (input >= 0) {
        batch.inputs()[input] = scaling.apply(batch.inputs()[input]);
      }
    });
    return batch;
  }

  /** Returns an example's features, which are valid until the next call. */
  double[] of(Batch example) {
    Arrays.fill(features, 0);
    features[0] = 1;
    float[] values = example.inputs();
    for (int k = 0; k < values.length; k++) {
      if (values[k] != 0) {
        features[1 + k % inputs] += boundedInput(values[k]);
      }
    }
    for (int k = 0; k < hinges.length; k++) {
      Hinge hinge = hinges[k];
      double sum =
          features[hinge.first()] + hinge.weight() * features[hinge.second()] + hinge.bias();
      features[1 + inputs + k] = sum > 0 ? sum : 0;
    }
    return features;
  }

  /** Returns a target's class, or its value on a scale that is logarithmic far from the centre. */
  double label(double target) {
    double value = rescaled.containsKey(-1) ? rescaled.get(-1).apply(target) : target;
    return data.shape().isClassification() || Math.abs(value) <= 2
        ? value
        : Math.copySign(1 + StrictMath.log(Math.E * (Math.abs(value) - 1)), value);
  }

  /** Returns what to train on: a one-hot class, or a bounded value. */
  double[] targets(float target) {
    if (!data.shape().isClassification()) {
      return new double[] {bounded(label(target), MAX_LABEL)};
    }
    double[] targets = new double[data.shape().classes()];
    targets[(int) target] = 1;
    return targets;
  }

  static double boundedInput(double value) {
    return bounded(value, MAX_INPUT);
  }

  private static double bounded(double value, double limit) {
    return Double.isNaN(value) ? 0 : value > limit ? limit : value < -limit ? -limit : value;
  }
}
