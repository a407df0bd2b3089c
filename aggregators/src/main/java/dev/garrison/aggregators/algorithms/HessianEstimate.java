package dev.garrison.aggregators.algorithms;

import dev.garrison.aggregators.kernels.RowGram;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.kernels.WeightedSums;
import java.util.Arrays;
import java.util.List;

/**
 * Multiplies by the L-BFGS estimate B of a Hessian. It works on inner products, and reads the
 * vectors twice. One thread.
 */
public final class HessianEstimate {
  private final RowGram gram = new RowGram();

  /**
   * Computes Bv. If the pairs are singular, B is its start σI, or else zero.
   *
   * @param pairs a change s of the parameters, then the change y of the gradient, and so on; the
   *     oldest first
   */
  public void multiply(List<float[]> pairs, float[] v, float[] out) {
    int last = pairs.size();
    float[][] basis = pairs.toArray(new float[last + 1][]);
    basis[last] = v;
    gram.compute(basis);
    double sigma = last == 0 ? 0 : gram.get(last - 1, last - 2) / gram.get(last - 2, last - 2);
    // For each s, and then for v: the estimate from the pairs before it, times it, as weights of
    // the basis
    double[][] images = new double[last / 2 + 1][last + 1];
    for (int k = 0; k < images.length; k++) {
      images[k][2 * k] = sigma;
      for (int j = 0; j < k; j++) {
        images[k][2 * j + 1] += gram.get(2 * j + 1, 2 * k) / gram.get(2 * j + 1, 2 * j);
        double along = product(images[j], 2 * k) / product(images[j], 2 * j);
        for (int b = 0; b <= last; b++) {
          images[k][b] -= along * images[j][b];
        }
      }
    }
    double[] weights = images[last / 2];
    if (!Arrays.stream(weights).allMatch(Double::isFinite)) {
      Arrays.fill(weights, 0);
      weights[last] = Double.isFinite(sigma) ? sigma : 0;
    }
    WeightedSums.sum(weights, basis, out);
    if (!Vectors.allFinite(out)) {
      Arrays.fill(out, 0);
    }
  }

  private double product(double[] weights, int vector) {
    double sum = 0;
    for (int b = 0; b < weights.length; b++) {
      sum += weights[b] * gram.get(b, vector);
    }
    return sum;
  }
}
