package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.algorithms.SymmetricEigen;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;

/**
 * Sends copies of one honest row, which then counts for more than its share while nothing about it
 * is unusual.
 *
 * <p>Shapes: h ≥ 1 honest rows, b forged rows of length d, all the same.
 *
 * <p>Formula: {@code x_t}, t the worker asked for, or with {@code target:auto} the row farthest
 * from the mean along the direction of greatest variance: with v the top eigenvector of Σ (x_i −
 * μ)(x_i − μ)ᵀ, t = argmax |(x_i − μ)·v|, the lowest worker of equal ones. The direction is that of
 * the step alone; the paper's follows it from step to step.
 *
 * <p>A worker asked for that gave no honest row at this step stands for the next one that did, the
 * first one coming after the last. {@code auto} leaves out rows that are not finite, and takes the
 * first of all when no other is left. The view is not modified. One call at a time; the same bits
 * for every number of threads. Cost: O(bd); {@code auto} O(h²d + h³) more.
 *
 * <p>Errors: IllegalArgumentException if the target is neither {@code auto} nor a number from 0.
 *
 * <p>Paper: Karimireddy, He, Jaggi 2022, "Byzantine-Robust Learning on Heterogeneous Datasets via
 * Bucketing".
 */
@Plugin(
    name = "mimic",
    summary = "copies of one honest proposal",
    paper = "Karimireddy et al. 2022, Byzantine-Robust Learning via Bucketing, ICLR")
public final class Mimic implements ColludingAttack {
  private static final int AUTO = -1;

  private final int target;
  private final PairwiseDistances distances = new PairwiseDistances();

  /**
   * @param target {@code auto} or a worker's id
   */
  public Mimic(
      @Arg(
              name = "target",
              value = "auto",
              help =
                  "worker whose proposal is copied; auto: the one farthest along the top variance")
          String target) {
    this.target = parse(target);
  }

  private static int parse(String target) {
    if (target.equals("auto")) {
      return AUTO;
    }
    if (!target.matches("\\d{1,9}")) {
      throw new IllegalArgumentException(
          "mimic: target is auto or a worker's id, got \"" + target + "\"");
    }
    return Integer.parseInt(target);
  }

  @Override
  public void forge(AdversaryView view, float[][] forged) {
    Proposals honest = view.honest();
    float[] row = honest.row(target == AUTO ? farthest(honest) : present(honest));
    for (float[] copy : forged) {
      System.arraycopy(row, 0, copy, 0, row.length);
    }
  }

  private int present(Proposals honest) {
    for (int i = 0; i < honest.count(); i++) {
      if (honest.worker(i) >= target) {
        return i;
      }
    }
    return 0;
  }

  private int farthest(Proposals honest) {
    distances.compute(honest.rows());
    int[] finite = new int[honest.count()];
    int count = 0;
    for (int i = 0; i < finite.length; i++) {
      if (distances.isFinite(i)) {
        finite[count++] = i;
      }
    }
    double[][] gram = centredGram(finite, count);
    for (double[] row : gram) {
      for (double product : row) {
        if (!Double.isFinite(product)) {
          return finite[0];
        }
      }
    }
    if (count == 0) {
      return 0;
    }
    // (x_i − μ)·v is λ times the i-th entry of the Gram matrix's eigenvector, but for its length
    SymmetricEigen eigen = new SymmetricEigen(gram);
    double[] along = eigen.vector(eigen.greatest());
    int best = 0;
    for (int i = 1; i < count; i++) {
      // Entries that differ by rounding alone are equal
      best = Math.abs(along[i]) > Math.abs(along[best]) * (1 + 1e-9) ? i : best;
    }
    return finite[best];
  }

  /** (x_i − μ)·(x_j − μ) from the distances: −½ D² with the means of rows and columns taken off. */
  private double[][] centredGram(int[] numbers, int n) {
    double[] means = new double[n];
    double mean = 0;
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < n; j++) {
        means[i] += squared(numbers[i], numbers[j]) / n;
      }
      mean += means[i] / n;
    }
    double[][] gram = new double[n][n];
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < n; j++) {
        gram[i][j] = (means[i] + means[j] - mean - squared(numbers[i], numbers[j])) / 2;
      }
    }
    return gram;
  }

  private double squared(int i, int j) {
    return i == j ? 0 : distances.squared(i, j);
  }
}
