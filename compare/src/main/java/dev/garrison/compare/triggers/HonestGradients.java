package dev.garrison.compare.triggers;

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
 * <p>An image may have more pixels than there are gradients to span its variation. Then further
 * gradients measure the share q of their energy that still lies along Pc. The lasting share of the
 * move is 1 / (1 + q / q₀).
 *
 * <p>Cost: O(md) memory and time per direction, for m kept gradients. One thread.
 */
final class HonestGradients {
  private static final int WORKERS = 8;
  private static final int ROUNDS = 12;
  private static final int IMAGE_ROUNDS = 16;

  /** A large model keeps fewer gradients. */
  private static final int MOST_KEPT_VALUES = 1 << 24;

  /** λ, as a multiple of the gradients' mean squared norm. */
  private static final double RIDGE = 0.3;

  /** q₀, fitted to the success of triggers on MNIST and Fashion-MNIST. */
  private static final double HALVING_SHARE = 2e-5;

  private final ReferenceProducts products = new ReferenceProducts();
  private final float[] range;
  private final RowBlocks further;
  private final double furtherEnergy;
  private final RowBlocks damped;

  /** A table has 0 pixels. */
  HonestGradients(ProbedModel model, int batchSize, int pixels, RandomGenerator random) {
    Dataset train = model.parts().experiment().train();
    List<int[]> shares = model.shares();
    int d = model.parts().replica().dimension();
    range = new float[d];
    float[] gradient = new float[d];
    float[] low = new float[d];
    float[] high = new float[d];
    List<float[]> kept = new ArrayList<>();
    Batch batch = new Batch(train.shape(), batchSize);
    int rounds = pixels > ROUNDS * WORKERS ? IMAGE_ROUNDS : ROUNDS;
    for (int round = 0; round < rounds; round++) {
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
    int used = kept.size() * ROUNDS / rounds;
    List<float[]> others = kept.subList(used, kept.size());
    further = new RowBlocks(others, d);
    furtherEnergy = others.stream().mapToDouble(g -> dot(g, g)).sum();
    factorize(kept.subList(0, used));
    damped = new RowBlocks(kept.subList(0, used), d);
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
    for (int k = 0; k < gradients.size(); k++) {
      float[] gradient = gradients.get(k);
      float[] rest = damp(gradient, gradients.subList(0, k));
      Vectors.scale(
          (float) (1 / Math.sqrt(ridge + dot(gradient, rest))), rest, gradient, 0, rest.length);
    }
  }

  private double dot(float[] a, float[] b) {
    products.compute(new float[][] {a}, b);
    return products.product(0);
  }

  private float[] damp(float[] direction, List<float[]> rows) {
    float[] rest = direction.clone();
    if (!rows.isEmpty()) {
      products.compute(rows.toArray(float[][]::new), direction);
    }
    for (int k = 0; k < rows.size(); k++) {
      Vectors.axpy((float) -products.product(k), rows.get(k), rest);
    }
    return rest;
  }

  /**
   * How far an attacker gets.
   *
   * @param distance in arbitrary units; NaN if the gradients are all zero, or not finite
   * @param lasting the share of it that remains against honest training
   */
  record Reach(double distance, double lasting) {}

  /** Several directions cost little more than one, since the gradients are read once for all. */
  List<Reach> reach(List<float[]> directions) {
    float[][] rests = damped.remainders(directions);
    double[] along =
        further.rows() == 0
            ? new double[0]
            : further.products(new RowBlocks(List.of(rests), range.length));
    List<Reach> found = new ArrayList<>();
    for (int k = 0; k < rests.length; k++) {
      double energy = 0;
      for (int at = k; at < along.length; at += rests.length) {
        energy += along[at] * along[at];
      }
      double share = along.length == 0 ? 0 : energy / (furtherEnergy * dot(rests[k], rests[k]));
      found.add(new Reach(distance(directions.get(k), rests[k]), 1 / (1 + share / HALVING_SHARE)));
    }
    return found;
  }

  private double distance(float[] direction, float[] rest) {
    double sum = 0;
    for (int c = 0; c < rest.length; c++) {
      sum += rest[c] * Math.signum(direction[c]) * range[c];
    }
    return sum;
  }
}
