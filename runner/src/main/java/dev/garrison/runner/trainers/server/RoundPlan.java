package dev.garrison.runner.trainers.server;

import dev.garrison.cluster.Change;
import dev.garrison.cluster.LocalWork;
import dev.garrison.cluster.StepRequest;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.schedules.LearningRate;
import java.util.Optional;

/**
 * Which workers take part in each step, and what they compute. Immutable.
 *
 * @param participation draws the workers
 * @param localSteps local SGD steps that each worker makes
 * @param localRate learning-rate schedule of these steps; empty if the workers send gradients
 * @param localMomentum β of these steps
 */
record RoundPlan(
    Participation participation,
    int localSteps,
    Optional<LearningRate> localRate,
    float localMomentum) {
  /** The request to the workers for a step. */
  StepRequest request(long step, Parameters parameters, Optional<Change> change) {
    LocalWork work =
        localRate
            .map(rate -> new LocalWork(localSteps, rate.at(step), 0, localMomentum))
            .orElse(LocalWork.GRADIENT);
    return new StepRequest(step, participation.at(step), parameters, change, work);
  }
}
