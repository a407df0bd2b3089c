package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.algorithms.KrumScores;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import dev.garrison.aggregators.kernels.ReferenceProducts;
import dev.garrison.aggregators.space.Row;
import java.util.Arrays;

/** {@link Adaptive} against rules that select by distance. One thread at a time. */
final class AgainstKrum {
  private static final int HALVINGS = 30;

  private final PairwiseDistances distances = new PairwiseDistances();
  private final ReferenceProducts projections = new ReferenceProducts();
  private float[] signs = {};
  private float[] origin = {};

  /** Fills the forged rows. */
  void forge(AdversaryView view, float[] mean, float[][] forged) {
    Proposals honest = view.honest();
    if (signs.length != mean.length) {
      signs = new float[mean.length];
      origin = new float[mean.length];
    }
    for (int k = 0; k < signs.length; k++) {
      signs[k] = mean[k] > 0 ? 1 : mean[k] < 0 ? -1 : 0;
    }
    distances.compute(honest.rows());
    projections.compute(honest.rows(), signs, origin);
    double lambda = lambda(honest.count(), forged.length, view.cohort().f());
    for (int k = 0; k < signs.length; k++) {
      forged[0][k] = (float) (-lambda * signs[k]);
    }
    ForgedRows.copyFirst(Row.ofEach(forged));
  }

  private double lambda(int h, int b, int f) {
    int neighbours = Math.max(1, h + b - f - 2);
    double lambda = bound(h, h + b - 2 * f - 1, neighbours);
    if (!Double.isFinite(lambda)) {
      return 0;
    }
    for (int i = 0; i < HALVINGS && !isSelected(lambda, h, b, neighbours); i++) {
      lambda /= 2;
    }
    return lambda;
  }

  /** The paper's upper bound on λ. */
  private double bound(int h, int divisor, int neighbours) {
    double least = Double.POSITIVE_INFINITY;
    double longest = 0;
    for (int i = 0; i < h; i++) {
      least = Math.min(least, score(i, h, 0, 0, neighbours));
      longest = Math.max(longest, projections.squared(i));
    }
    double length = projections.squaredReference();
    return Math.sqrt(least / (Math.max(1, divisor) * length)) + Math.sqrt(longest / length);
  }

  /** Whether Krum would take −λ·s rather than any honest row. */
  private boolean isSelected(double lambda, int h, int b, int neighbours) {
    double[] toHonest = new double[h];
    for (int i = 0; i < h; i++) {
      double cross = 2 * lambda * projections.product(i);
      toHonest[i] =
          Math.max(
              0, projections.squared(i) + cross + lambda * lambda * projections.squaredReference());
    }
    double[] ofForged = toHonest.clone();
    Arrays.sort(ofForged);
    // The other forged rows are at distance 0
    double forged = KrumScores.sum(ofForged, Math.min(h, neighbours - (b - 1)));
    for (int i = 0; i < h; i++) {
      if (score(i, h, toHonest[i], b, neighbours) <= forged) {
        return false;
      }
    }
    return true;
  }

  /** Krum's score of an honest row beside b forged ones at this squared distance. */
  private double score(int i, int h, double toForged, int b, int neighbours) {
    double[] others = new double[h - 1 + b];
    for (int j = 0; j < h - 1; j++) {
      others[j] = distances.squared(i, j < i ? j : j + 1);
    }
    Arrays.fill(others, h - 1, others.length, toForged);
    Arrays.sort(others);
    return KrumScores.sum(others, Math.min(others.length, neighbours));
  }
}
