package dev.garrison.data.sources;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;

/**
 * Holds the sums from which a ridge regression follows. The sums of several parts of a table add
 * up, so one pass over the rows serves all folds and penalties. Not thread-safe.
 */
public final class Ridge {
  /** The lower triangle of XᵀWX. */
  private final double[][] gram;

  /** XᵀWY, by output. */
  private final double[][] moments;

  Ridge(int features, int outputs) {
    gram = new double[features][];
    Arrays.setAll(gram, row -> new double[row + 1]);
    moments = new double[outputs][features];
  }

  /** Adds a row with a target for each output. */
  void add(double[] features, double[] targets, double weight) {
    for (int k = 0; k < features.length; k++) {
      if (features[k] != 0) {
        addScaled(gram[k], features, weight * features[k]);
      }
    }
    for (int k = 0; k < targets.length; k++) {
      if (targets[k] != 0) {
        addScaled(moments[k], features, weight * targets[k]);
      }
    }
  }

  void add(Ridge other) {
    for (int k = 0; k < gram.length; k++) {
      addScaled(gram[k], other.gram[k], 1);
    }
    for (int k = 0; k < moments.length; k++) {
      addScaled(moments[k], other.moments[k], 1);
    }
  }

  /**
   * Returns each output's weights under a positive penalty for each feature, by Cholesky's method.
   */
  double[][] solve(IntToDoubleFunction penalty) {
    double[][] lower = new double[gram.length][];
    for (int i = 0; i < gram.length; i++) {
      lower[i] = new double[i + 1];
      for (int j = 0; j < i; j++) {
        lower[i][j] = (gram[i][j] - dot(lower[j], lower[i])) / lower[j][j];
      }
      lower[i][i] =
          Math.sqrt(Math.max(0, gram[i][i] - dot(lower[i], lower[i])) + penalty.applyAsDouble(i));
    }
    return Stream.of(moments).map(moment -> substitute(lower, moment)).toArray(double[][]::new);
  }

  private static double[] substitute(double[][] lower, double[] moment) {
    double[] weights = new double[moment.length];
    for (int i = 0; i < weights.length; i++) {
      weights[i] = (moment[i] - dot(lower[i], weights)) / lower[i][i];
    }
    for (int i = weights.length - 1; i >= 0; i--) {
      weights[i] /= lower[i][i];
      for (int j = 0; j < i; j++) {
        weights[j] -= lower[i][j] * weights[i];
      }
    }
    return weights;
  }

  /** Returns the squared error of some weights on these rows, up to a constant. */
  double error(double[][] weights) {
    double error = 0;
    for (int k = 0; k < weights.length; k++) {
      double[] w = weights[k];
      for (int i = 0; i < w.length; i++) {
        error += w[i] * (2 * dot(gram[i], w) - gram[i][i] * w[i] - 2 * moments[k][i]);
      }
    }
    return error;
  }

  /** Returns the inner product over the length of the first vector. */
  static double dot(double[] a, double[] b) {
    double sum = 0;
    for (int k = 0; k < a.length; k++) {
      sum += a[k] * b[k];
    }
    return sum;
  }

  static double[] mean(List<double[]> vectors) {
    double[] mean = new double[vectors.get(0).length];
    vectors.forEach(vector -> addScaled(mean, vector, 1.0 / vectors.size()));
    return mean;
  }

  public static void addScaled(double[] sum, double[] values, double factor) {
    for (int k = 0; k < sum.length; k++) {
      sum[k] += factor * values[k];
    }
  }
}
