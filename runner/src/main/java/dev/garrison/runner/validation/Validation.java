package dev.garrison.runner.validation;

import dev.garrison.core.state.State;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.weights.BestModel;
import java.util.Optional;

/** Compares models with the best one so far. One thread. */
public interface Validation {
  /** How a model compares. */
  enum Result {
    BETTER,
    NOT_BETTER,
    /** Too few sites agree. The run neither keeps this model nor stops. */
    UNDECIDED
  }

  /**
   * Validates a model.
   *
   * @param best is measured again after a resume, which may have changed the validation examples
   * @throws DivergedException if the loss is not finite
   */
  Result compare(long step, Parameters model, Optional<BestModel> best);

  /** Remembers the model that was compared last, which may be the best one from now on. */
  void remember(boolean isBest);

  /** What a checkpoint stores; the arrays never change. */
  default State state() {
    return new State();
  }

  /** Takes up the {@link #state} in a checkpoint. */
  default void restore(Checkpoint checkpoint) {}

  /** What is measured, for messages. */
  String description();

  /** A line if the choice may be chance. */
  default Optional<String> warning() {
    return Optional.empty();
  }
}
