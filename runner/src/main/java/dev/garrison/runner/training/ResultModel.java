package dev.garrison.runner.training;

import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.calibration.BiasShift;
import dev.garrison.runner.weights.BestModel;
import java.util.Optional;

/**
 * The model that a run is scored by, exports and predicts with. Closed by its creator.
 *
 * @param step that made it
 * @param model with its running averages, and with any class balancing undone
 */
record ResultModel(long step, Parameters model) implements AutoCloseable {
  /** The best model if the run keeps that, and otherwise the latest one. */
  static ResultModel of(Optional<BestModel> best, long step, Parameters latest, BiasShift shift) {
    Optional<BestModel> kept = best.filter(BestModel::isKept);
    try (Parameters trained = kept.map(BestModel::model).orElseGet(latest::retain)) {
      return new ResultModel(kept.map(BestModel::step).orElse(step), shift.applyTo(trained));
    }
  }

  static ResultModel of(Moment end, BiasShift shift) {
    return of(BestModel.in(end.beside()), end.step(), end.model(), shift);
  }

  @Override
  public void close() {
    model.close();
  }
}
