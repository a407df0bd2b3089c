package dev.garrison.aggregators.algorithms;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import dev.garrison.aggregators.kernels.ReferenceProducts;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.kernels.WeightedSums;
import java.util.Arrays;
import java.util.List;

/**
 * Multiplies by the L-BFGS estimate B of a Hessian. It works on inner products, and reads the
 * vectors twice. The products of v are kept, since v is the next pair's s. One thread.
 */
public final class HessianEstimate {
  private final ReferenceProducts measured = new ReferenceProducts();

  /** Inner products, by the identities of their two arrays. */
  private final Table<float[], float[], Double> known = HashBasedTable.create();

  /**
   * Must be called before an array that {@link #multiply} has seen comes again with other values.
   */
  public void forget(float[] vector) {
    known.rowKeySet().remove(vector);
    known.columnKeySet().remove(vector);
  }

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
    known.rowKeySet().retainAll(Arrays.asList(basis));
    known.columnKeySet().retainAll(Arrays.asList(basis));
    // For each s, and then for v: its products with the vectors up to its own y
    double[][] products = new double[last / 2 + 1][];
    Arrays.setAll(
        products,
        k -> products(basis[2 * k], Arrays.copyOf(basis, Math.min(basis.length, 2 * k + 2))));
    double sigma =
        last == 0 ? 0 : products[last / 2 - 1][last - 1] / products[last / 2 - 1][last - 2];
    // For each s, and then for v: the estimate from the pairs before it, times it, as weights of
    // the basis
    double[][] images = new double[last / 2 + 1][last + 1];
    for (int k = 0; k < images.length; k++) {
      images[k][2 * k] = sigma;
      for (int j = 0; j < k; j++) {
        images[k][2 * j + 1] += products[k][2 * j + 1] / products[j][2 * j + 1];
        double along = weighted(images[j], products[k]) / weighted(images[j], products[j]);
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

  /** Reads only the others whose product is not known. */
  private double[] products(float[] vector, float[][] others) {
    float[][] missing =
        Arrays.stream(others)
            .filter(other -> !known.contains(vector, other))
            .toArray(float[][]::new);
    if (missing.length > 0) {
      measured.compute(missing, vector);
      for (int i = 0; i < missing.length; i++) {
        known.put(vector, missing[i], measured.product(i));
      }
    }
    return Arrays.stream(others).mapToDouble(other -> known.get(vector, other)).toArray();
  }

  /** The weights beyond the products are zero. */
  private static double weighted(double[] weights, double[] products) {
    double sum = 0;
    for (int b = 0; b < products.length; b++) {
      sum += weights[b] * products[b];
    }
    return sum;
  }
}
