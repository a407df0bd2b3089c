package dev.garrison.runner.trainers.server;

import dev.garrison.cluster.WithheldLoss;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.runner.config.Placement;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.WorkerRoles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * The trimmed mean of a step's losses. Workers that the run itself attacks do not count. Of the
 * others, up to k may be Byzantine without being known: k is f minus the number of attacked
 * workers. A worker can invent a loss as easily as a gradient, so the k smallest and the k largest
 * losses are left out. A non-finite loss counts as the largest. Immutable.
 *
 * @param faulty workers that the run attacks and that answer all the same
 * @param unknown k, at least 0
 */
record HonestLoss(Set<Integer> faulty, int unknown) {

  /** For a run's workers. */
  static HonestLoss of(RunConfig config) {
    WorkerRoles population = config.population();
    return new HonestLoss(
        config.placement() == Placement.ANEW ? population.local() : population.faulty(),
        Math.max(0, population.declared() - population.faulty().size()));
  }

  /**
   * The mean of the remaining losses, or the lower median if none would remain. Infinite only if
   * more than k of the losses, or more than half of them, are not finite; NaN if there are no
   * losses, or if so many are withheld that the others may all be invented.
   */
  double of(List<WorkerResult> answers) {
    List<WorkerResult> told = new ArrayList<>(answers);
    told.removeIf(answer -> WithheldLoss.is(answer.loss()));
    double mean = trimmedMean(told);
    boolean doubtful =
        told.size() <= unknown
            || (!Double.isFinite(mean)
                && told.stream().filter(answer -> !Float.isFinite(answer.loss())).count()
                    <= unknown);
    return told.size() < answers.size() && doubtful ? Double.NaN : mean;
  }

  private double trimmedMean(List<WorkerResult> answers) {
    double[] losses = new double[answers.size()];
    int count = 0;
    for (WorkerResult answer : answers) {
      if (!faulty.contains(answer.worker())) {
        losses[count++] = Float.isFinite(answer.loss()) ? answer.loss() : Double.POSITIVE_INFINITY;
      }
    }
    Arrays.sort(losses, 0, count);
    if (count == 0) {
      return Double.NaN;
    }
    int middle = (count - 1) / 2;
    return unknown > middle
        ? losses[middle]
        : Arrays.stream(losses, unknown, count - unknown).average().orElseThrow();
  }
}
