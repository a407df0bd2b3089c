package dev.garrison.experiments.calibration;

import com.google.common.primitives.Doubles;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the shift of each class's logit that minimizes a site's penalized log loss, by coordinate
 * descent.
 *
 * <p>Guarantee: a class with n examples loses at most (n/5)² of its logit against any other class.
 * So a class that the site lacks wins wherever it won before. Without that bound, the fit would
 * erase what the model has learnt from the other sites, and the site's own test examples would not
 * show it. Immutable.
 */
final class BiasSolver {
  /** A class with this many examples may lose 1 of its logit. */
  private static final double FEW_ROWS = 5;

  /** The penalty on the squared shift, which keeps the unbounded fit finite. */
  private static final double RIDGE = 0.1;

  private static final int MAX_SWEEPS = 100;
  private static final double TOLERANCE = 1e-4;

  private final List<float[]> odds;
  private final int[] labels;
  private final double[] weights;

  /** The lowest shift of each class, where no class has one above zero. */
  private final double[] floors;

  /**
   * Takes a sample of the site's examples.
   *
   * @param odds the exponentials of each sampled example's logits
   * @param weights for each class, the number of examples that a sampled one stands for
   * @param counts each class's number of examples at the site
   */
  BiasSolver(List<float[]> odds, int[] labels, double[] weights, int[] counts) {
    this.odds = odds;
    this.labels = labels;
    this.weights = weights;
    floors = IntStream.of(counts).mapToDouble(n -> -(n / FEW_ROWS) * (n / FEW_ROWS)).toArray();
  }

  /**
   * A fitted shift.
   *
   * @param bounded the classes that the fit would have lowered further
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Solution(double[] shift, List<Integer> bounded) {}

  Solution solve() {
    double[] shift = solveWithoutBounds();
    double highest = Doubles.max(shift);
    if (classes().allMatch(k -> shift[k] - highest >= floors[k])) {
      return new Solution(shift, List.of());
    }
    Arrays.setAll(shift, k -> Math.max(floors[k], shift[k] - highest));
    // Fit again, or a class that needs a large rise would lift the bounded ones over all others
    double change = Double.POSITIVE_INFINITY;
    for (int sweeps = 0; sweeps < MAX_SWEEPS && change > TOLERANCE; sweeps++) {
      change = sweep(shift, true);
    }
    return new Solution(
        shift, classes().filter(k -> shift[k] < floors[k] + TOLERANCE).boxed().toList());
  }

  /** Returns the class whose recall on the sample the solution lowers most. */
  Optional<RecallCost> greatestCost() {
    return RecallCost.greatest(odds, labels, solve().shift());
  }

  private IntStream classes() {
    return IntStream.range(0, floors.length);
  }

  private double[] solveWithoutBounds() {
    double[] shift = new double[weights.length];
    double change = Double.POSITIVE_INFINITY;
    for (int sweeps = 0; sweeps < MAX_SWEEPS && change > TOLERANCE; sweeps++) {
      change = sweep(shift, false);
      // A common amount changes only the penalty, which is lowest at a mean of zero
      double mean = Arrays.stream(shift).reduce(0, Double::sum) / shift.length;
      Arrays.setAll(shift, k -> shift[k] - mean);
    }
    return shift;
  }

  /** Makes a Newton step of at most 1 for each class in turn, and returns the longest. */
  private double sweep(double[] shift, boolean withinBounds) {
    double[] factors = Arrays.stream(shift).map(StrictMath::exp).toArray();
    double[] sums = new double[labels.length];
    for (int i = 0; i < sums.length; i++) {
      for (int k = 0; k < shift.length; k++) {
        sums[i] += odds.get(i)[k] * factors[k];
      }
    }
    double longest = 0;
    for (int k = 0; k < shift.length; k++) {
      double slope = RIDGE * shift[k];
      double curvature = RIDGE;
      for (int i = 0; i < sums.length; i++) {
        double p = odds.get(i)[k] * factors[k] / sums[i];
        slope += weights[labels[i]] * (labels[i] == k ? p - 1 : p);
        curvature += weights[labels[i]] * p * (1 - p);
      }
      double step = Doubles.constrainToRange(-slope / curvature, -1, 1);
      if (withinBounds) {
        step = Doubles.constrainToRange(shift[k] + step, floors[k], 0) - shift[k];
      }
      shift[k] += step;
      longest = Math.max(longest, Math.abs(step));
      double growth = factors[k] * StrictMath.expm1(step);
      for (int i = 0; i < sums.length; i++) {
        sums[i] += odds.get(i)[k] * growth;
      }
    }
    return longest;
  }
}
