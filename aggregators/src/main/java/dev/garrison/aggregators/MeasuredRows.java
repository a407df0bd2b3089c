package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.Distances;
import dev.garrison.aggregators.algorithms.RowGeometry;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The finite rows of one step and the distances between them, for rules that select by distance.
 * Reused from step to step, one thread at a time.
 */
final class MeasuredRows {
  private final FiniteRows rows;
  private final PairwiseDistances distances = new PairwiseDistances();
  private Optional<Distances> assumed = Optional.empty();

  /**
   * @param rule class of the rule, for its name and requirement
   * @throws IllegalArgumentException if the cohort does not meet it
   */
  MeasuredRows(Class<?> rule, Cohort cohort) {
    this(rule, cohort, Weights.equal());
  }

  /**
   * @param weights of the workers
   * @throws IllegalArgumentException if the cohort or the weights do not meet the requirement
   */
  MeasuredRows(Class<?> rule, Cohort cohort, Weights weights) {
    this.rows = new FiniteRows(rule, cohort, weights);
  }

  /**
   * Measures the rows of a step.
   *
   * @throws NotEnoughProposalsException if too few are finite
   */
  void measure(Proposals step) {
    take(step, step::measure);
  }

  /**
   * As {@link #measure}, for {@link RowGeometry}: rows whose distance overflows a float are +∞
   * apart.
   */
  void measureInFloat(Proposals step) {
    take(step, step::measureInFloat);
  }

  /**
   * Takes the finite rows of a step without measuring them, for a caller that needs no distance.
   */
  void selectFinite(Proposals step) {
    rows.selectFinite(step);
  }

  private void take(Proposals step, Consumer<PairwiseDistances> measuring) {
    assumed = step.assumed();
    if (assumed.isEmpty()) {
      measuring.accept(distances);
    }
    rows.select(step, i -> assumed.isPresent() || distances.isFinite(i));
  }

  /** Number of finite rows. */
  int count() {
    return rows.count();
  }

  /** How many of them may be Byzantine. */
  int f() {
    return rows.f();
  }

  /** Weight of each finite row's worker; all 1 if they are equal. */
  long[] weights() {
    return rows.weights();
  }

  /** The row itself. */
  float[] row(int i) {
    return rows.row(i);
  }

  /** ‖x_i − x_j‖². */
  double squaredDistance(int i, int j) {
    return assumed.isPresent()
        ? assumed.get().squared(i, j)
        : distances.squared(rows.index(i), rows.index(j));
  }

  /** All finite rows, in order. */
  float[][] all() {
    return rows.all();
  }

  /** The rows of these numbers, in the order given. */
  float[][] select(int[] numbers) {
    return rows.select(numbers);
  }

  /** Notes every finite row as excluded but those of these numbers. */
  void excludeAllBut(int[] numbers) {
    rows.excludeAllBut(numbers);
  }

  /** Notes the weight of each finite row in the result. */
  void weigh(Influence influence) {
    rows.weigh(influence);
  }

  /** Notes that the result is the mean of the rows with these numbers, and excludes the others. */
  void keep(int[] numbers) {
    rows.keep(numbers);
  }

  /**
   * Notes that the result is a weighted sum of the rows with these numbers, and excludes the
   * others.
   */
  void keep(int[] numbers, Influence ofThose) {
    rows.keep(numbers, ofThose);
  }

  /** Writes a weighted sum of the finite rows, and notes its weights. */
  void sum(double[] factors, float[] out) {
    rows.sum(factors, out);
  }
}
