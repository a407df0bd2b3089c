package dev.garrison.runner.training;

import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.weights.StoredModel;
import java.util.Optional;

/** A finished run with its model, see {@link Training#fit}. Any thread. */
public final class TrainedRun implements AutoCloseable {
  private final RunResult result;
  private final RunOutcome outcome;
  private final Optional<String> obstacle;
  private final Optional<TrainedModel> model;

  TrainedRun(
      RunResult result,
      RunOutcome outcome,
      TrainerParts parts,
      Parameters parameters,
      boolean balanced) {
    Experiment experiment = parts.experiment();
    this.result = result;
    this.outcome = outcome;
    this.obstacle =
        parts
            .ensemble()
            .map(models -> "the run " + StoredModel.SEVERAL)
            .or(() -> ModelFiles.obstacle(experiment));
    this.model =
        obstacle.isPresent()
            ? Optional.empty()
            : Optional.of(
                ModelFiles.of(experiment, StoredModel.flatten(parameters)).markBalanced(balanced));
  }

  /** The run's scores and folder. */
  public RunResult result() {
    return result;
  }

  /** All that the run concluded. */
  public RunOutcome outcome() {
    return outcome;
  }

  /**
   * The model after the last step; closed with this.
   *
   * @throws UserException if it has no outputs, or is an ensemble
   */
  public TrainedModel model() {
    return model.orElseThrow(() -> new UserException(obstacle.orElseThrow()));
  }

  @Override
  public void close() {
    model.ifPresent(TrainedModel::close);
  }
}
