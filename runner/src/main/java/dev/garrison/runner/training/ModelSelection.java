package dev.garrison.runner.training;

import dev.garrison.core.state.State;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.config.Selection;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.validation.Validation;
import dev.garrison.runner.weights.BestModel;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;

/**
 * Follows the validation loss for {@code --early-stopping} and {@code --keep-best}. It measures in
 * the training loop at fixed steps, because evaluations may be postponed or depend on the clock. So
 * its decisions are the same on every machine, and however often the run is resumed. One thread.
 */
final class ModelSelection {
  private final int patience;
  private final int delta;
  private final boolean keepsBest;

  /** Empty if neither option is on. */
  private final Optional<Validation> validation;

  private Optional<BestModel> best = Optional.empty();

  ModelSelection(Selection selection, Optional<Validation> validation) {
    this.patience = selection.patience();
    this.delta = selection.delta();
    this.keepsBest = selection.keepsBest();
    this.validation = validation;
  }

  /** A line if the validation examples are too few to choose by. */
  Optional<String> warning() {
    return validation.flatMap(Validation::warning);
  }

  /** A line if a run that ends at this step validates only its last model. */
  Optional<String> tooShort(long last) {
    return validation.isPresent() && last > 0 && last <= delta
        ? Optional.of(
            "the run has %d steps and validates every %d, so it has no models to choose from; lower --validation-delta"
                .formatted(last, delta))
        : Optional.empty();
  }

  void restore(Checkpoint checkpoint) {
    if (validation.isPresent()) {
      validation.get().restore(checkpoint);
      best = BestModel.in(checkpoint).map(model -> model.withKept(keepsBest && model.isKept()));
    }
  }

  /**
   * Validates the model of a step if that is due. Of equal losses, the earlier one wins.
   *
   * @param last whether the run ends here. A model between two validations may then be the result,
   *     but a resumed run forgets it, as an uninterrupted one never saw it
   * @throws DivergedException if the loss is not finite
   */
  void step(long step, Supplier<Parameters> parameters, boolean last) {
    boolean due = step % delta == 0;
    boolean better = false;
    if (validation.isPresent() && (due || (last && keepsBest))) {
      Parameters model = parameters.get();
      if (best.isPresent() && !best.get().fits(model)) {
        LogManager.getLogger()
            .info(
                "step {}: tensors were unfrozen, so the choice of the best model begins anew",
                step);
        best = Optional.empty();
      }
      Validation.Result result = validation.get().compare(step, model, best);
      better = result == Validation.Result.BETTER;
      if (due) {
        validation.get().remember(better);
      }
      if (better && due) {
        best = Optional.of(BestModel.copyOf(step, model));

      } else if (result == Validation.Result.UNDECIDED && due) {
        best = best.map(earlier -> earlier.undecidedAt(step));
      }
    }
    boolean kept = keepsBest && !better;
    if (best.isPresent() && best.get().isKept() != kept) {
      best = Optional.of(best.get().withKept(kept));
    }
  }

  /** Whether the run stops at a step. Before {@link #step}, whether it will unless it improves. */
  boolean stopsAt(long step) {
    return patience > 0
        && step % delta == 0
        && best.isPresent()
        && !best.get().isUndecidedAt(step)
        && step - best.get().step() >= patience;
  }

  boolean keepsBest() {
    return keepsBest;
  }

  /** The earlier model that is the run's result; empty if the latest one is. */
  Optional<BestModel> kept() {
    return best.filter(BestModel::isKept);
  }

  /** Adds what this needs to resume to a trainer's state, and returns that. */
  State addTo(State state) {
    best.ifPresent(model -> state.putAll(model.state()).putAll(validation.orElseThrow().state()));
    return state;
  }

  /** A line on why the run ended at a step, or which model it keeps; empty if it chose neither. */
  String note(long step) {
    String lossName = validation.map(Validation::description).orElse("");
    if (stopsAt(step)) {
      return "stopped early at step %d: %s was lowest at step %d%s\n"
          .formatted(
              step,
              lossName,
              best.orElseThrow().step(),
              kept().isPresent() ? ", whose model is kept" : "");
    }
    return keepsBest && best.isPresent()
        ? "best model: %s was lowest at step %d\n"
            .formatted(lossName, kept().map(BestModel::step).orElse(step))
        : "";
  }
}
