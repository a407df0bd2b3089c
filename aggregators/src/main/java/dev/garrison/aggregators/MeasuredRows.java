package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.Distances;
import dev.garrison.aggregators.algorithms.RowGeometry;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The finite rows of one step and the distances between them, for rules that select by distance.
 * Reused from step to step, one thread at a time.
 */
final class MeasuredRows extends FiniteRows {
  private final StepDistances distances = new StepDistances();
  private Optional<Distances> assumed = Optional.empty();

  /**
   * @param rule class of the rule, for its name and requirement
   * @throws IllegalArgumentException if the cohort does not meet it
   */
  MeasuredRows(Class<?> rule, Cohort cohort) {
    super(rule, cohort);
  }

  /**
   * @param weights of the workers
   * @throws IllegalArgumentException if the cohort or the weights do not meet the requirement
   */
  MeasuredRows(Class<?> rule, Cohort cohort, Weights weights) {
    super(rule, cohort, weights);
  }

  /**
   * Measures the rows of a step.
   *
   * @throws NotEnoughProposalsException if too few are finite
   */
  void measure(Proposals step) {
    take(step, distances::measure);
  }

  /**
   * As {@link #measure}, for {@link RowGeometry}: rows whose distance overflows a float are +∞
   * apart.
   */
  void measureInFloat(Proposals step) {
    take(step, distances::measureInFloat);
  }

  private void take(Proposals step, Consumer<Proposals> measuring) {
    assumed = step.assumed();
    if (assumed.isEmpty()) {
      measuring.accept(step);
    }
    select(step, i -> assumed.isPresent() || distances.isFinite(i));
  }

  /** ‖x_i − x_j‖². */
  double squaredDistance(int i, int j) {
    return assumed.isPresent()
        ? assumed.get().squared(i, j)
        : distances.squared(index(i), index(j));
  }
}
