package dev.garrison.runner.validation;

import dev.garrison.experiments.Parameters;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.weights.BestModel;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import org.tensorflow.Result;

/** Prefers the lower of two losses that this process measures. Of equal ones, the earlier wins. */
public final class LowestLoss implements Validation {
  private final ToDoubleFunction<Parameters> loss;
  private final String description;
  private final Optional<String> warning;
  private OptionalDouble lowest = OptionalDouble.empty();
  private double latest;

  /** Takes the loss, and what the run says about it. */
  public LowestLoss(
      ToDoubleFunction<Parameters> loss, String description, Optional<String> warning) {
    this.loss = loss;
    this.description = description;
    this.warning = warning;
  }

  @Override
  public Result compare(long step, Parameters model, Optional<BestModel> best) {
    latest = loss.applyAsDouble(model);
    if (!Double.isFinite(latest)) {
      throw new DivergedException(
          "step %d: the loss on the validation examples is %s: the model diverged"
              .formatted(step, latest));
    }
    if (lowest.isEmpty() && best.isPresent()) {
      try (Parameters earlier = best.get().model()) {
        lowest = OptionalDouble.of(loss.applyAsDouble(earlier));
      }
    }
    return best.isEmpty() || latest < lowest.orElseThrow() ? Result.BETTER : Result.NOT_BETTER;
  }

  @Override
  public void remember(boolean isBest) {
    if (isBest) {
      lowest = OptionalDouble.of(latest);
    }
  }

  @Override
  public String description() {
    return description;
  }

  @Override
  public Optional<String> warning() {
    return warning;
  }
}
