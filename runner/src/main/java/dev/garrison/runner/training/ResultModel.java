package dev.garrison.runner.training;

import dev.garrison.experiments.Parameters;
import dev.garrison.runner.state.internal.BestModel;
import java.util.Optional;

/**
 * The model that a run is scored by, exports and predicts with. Closed by its creator.
 *
 * @param step that made it
 * @param model with its running averages
 */
record ResultModel(long step, Parameters model) implements AutoCloseable {
  /** The best model if the run keeps that, and otherwise the latest one. */
  static ResultModel of(Optional<BestModel> best, long step, Parameters latest) {
    return best.filter(BestModel::isKept)
        .map(kept -> new ResultModel(kept.step(), kept.model()))
        .orElseGet(() -> new ResultModel(step, latest.retain()));
  }

  static ResultModel of(Moment end) {
    return of(BestModel.in(end.beside()), end.step(), end.model());
  }

  @Override
  public void close() {
    model.close();
  }
}
