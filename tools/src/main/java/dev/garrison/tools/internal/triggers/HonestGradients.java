package dev.garrison.tools.internal.triggers;

import dev.garrison.aggregators.kernels.ReferenceProducts;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Batch;
import dev.garrison.experiments.Dataset;
import dev.garrison.runner.training.ProbedModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Estimates from the workers' gradients how far an attacker can move a model along a direction c.
 *
 * <p>Formula: Σ (Pc) sign(c) r. Here r is the workers' range in each coordinate, within which an
 * attacker hides. P = (I + Σ g gᵀ / λ)⁻¹ damps the directions in which their gradients g vary,
 * since the loss is curved there, and honest training undoes a change. P is kept as I − Σ u uᵀ, by
 * the Sherman–Morrison formula.
 *
 * <p>Cost: O(md) memory and time per direction, for m kept gradients. One thread.
 */
final class HonestGradients {
  private static final int WORKERS = 8;
  private static final int ROUNDS = 12;

  /** A large model keeps fewer gradients. */
  private static final int MOST_KEPT_VALUES = 1 << 24;

  /** λ, as a multiple of the gradients' mean squared norm. */
  private static final double RIDGE = 0.3;

  private final ReferenceProducts products = new ReferenceProducts();
  private final float[] range;
  private final List<float[]> damped = new ArrayList<>();

  HonestGradients(ProbedModel model, int batchSize, RandomGenerator random) {
    Dataset train = model.parts().experiment().train();
    List<int[]> shares = model.shares();
    int d = model.parts().replica().dimension();
    range = new float[d];
    float[] gradient = new float[d];
    float[] low = new float[d];
    float[] high = new float[d];
    List<float[]> kept = new ArrayList<>();
    Batch batch = new Batch(train.shape(), batchSize);
    for (int round = 0; round < ROUNDS; round++) {
      Arrays.fill(low, Float.POSITIVE_INFINITY);
      Arrays.fill(high, Float.NEGATIVE_INFINITY);
      for (int k = 0; k < WORKERS; k++) {
        int[] share = shares.get((round * WORKERS + k) % shares.size());
        for (int slot = 0; slot < batchSize; slot++) {
          train.read(share[random.nextInt(share.length)], batch, slot);
        }
        model.gradient(batch, gradient);
        widen(low, high, gradient);
        if (kept.size() < MOST_KEPT_VALUES / d) {
          kept.add(gradient.clone());
        }
      }
      Vectors.axpy(1, high, range);
      Vectors.axpy(-1, low, range);
    }
    factorize(kept);
  }

  private static void widen(float[] low, float[] high, float[] row) {
    for (int c = 0; c < row.length; c++) {
      low[c] = Math.min(low[c], row[c]);
      high[c] = Math.max(high[c], row[c]);
    }
  }

  /** Turns each gradient into its u, in place. */
  private void factorize(List<float[]> gradients) {
    double ridge = RIDGE * gradients.stream().mapToDouble(g -> dot(g, g)).average().orElse(0);
    for (float[] gradient : gradients) {
      float[] rest = damp(gradient);
      Vectors.scale(
          (float) (1 / Math.sqrt(ridge + dot(gradient, rest))), rest, gradient, 0, rest.length);
      damped.add(gradient);
    }
  }

  private double dot(float[] a, float[] b) {
    products.compute(new float[][] {a}, b);
    return products.product(0);
  }

  private float[] damp(float[] direction) {
    float[] rest = direction.clone();
    if (!damped.isEmpty()) {
      products.compute(damped.toArray(float[][]::new), direction);
    }
    for (int k = 0; k < damped.size(); k++) {
      Vectors.axpy((float) -products.product(k), damped.get(k), rest);
    }
    return rest;
  }

  /** In arbitrary units; NaN if the gradients are all zero, or not finite. */
  double reach(float[] direction) {
    float[] rest = damp(direction);
    double sum = 0;
    for (int c = 0; c < rest.length; c++) {
      sum += rest[c] * Math.signum(direction[c]) * range[c];
    }
    return sum;
  }
}
