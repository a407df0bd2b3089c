package dev.garrison.runner.training;

import dev.garrison.core.OptionValues;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.ShardedDataset;
import dev.garrison.experiments.internal.sites.Federated;
import dev.garrison.runner.options.internal.Flags;
import dev.garrison.runner.options.internal.RunOption;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.internal.BestModel;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Follows the validation loss for {@code --early-stopping} and {@code --keep-best}. It measures in
 * the training loop at fixed steps, because evaluations may be postponed or depend on the clock. So
 * its decisions are the same on every machine, and however often the run is resumed. One thread.
 */
final class ModelSelection {
  private final int patience;
  private final int delta;
  private final boolean keepsBest;
  private final String lossName;
  private final Optional<String> warning;

  /** Empty if neither option is on. */
  private final Optional<? extends ToDoubleFunction<Parameters>> loss;

  private Optional<BestModel> best = Optional.empty();

  /** Measured again after a resume, which may have changed the validation examples. */
  private OptionalDouble lowest = OptionalDouble.empty();

  ModelSelection(
      OptionValues options,
      Optional<? extends ToDoubleFunction<Parameters>> loss,
      String lossName,
      Optional<String> warning) {
    this.patience = Flags.EARLY_STOPPING.get(options);
    this.delta = Flags.VALIDATION_DELTA.get(options);
    this.keepsBest = Flags.KEEP_BEST.isGiven(options);
    this.loss = loss;
    this.lossName = lossName;
    this.warning = warning;
  }

  /** That of a run. Refuses the options if there are no validation examples. */
  static ModelSelection of(TrainerParts parts, Trainer trainer) {
    OptionValues options = parts.config().options();
    Optional<ValidationLoss> loss =
        Stream.<RunOption<?>>of(Flags.EARLY_STOPPING, Flags.KEEP_BEST)
            .filter(option -> option.unusual(options).isPresent())
            .findFirst()
            .map(
                option ->
                    ValidationLoss.of(parts, trainer)
                        .orElseThrow(
                            () ->
                                option
                                    .refusal("needs validation examples")
                                    .withRemedy(
                                        parts.experiment() instanceof Federated
                                            ? "sites keep theirs, so leave it out"
                                            : parts.experiment().train() instanceof ShardedDataset
                                                ? "shards have none, so leave it out"
                                                : "give --validation-share 0.1")));
    return new ModelSelection(
        options,
        loss,
        loss.map(ValidationLoss::description).orElse(""),
        loss.flatMap(ValidationLoss::warning));
  }

  /** A line if the validation examples are too few to choose by. */
  Optional<String> warning() {
    return warning;
  }

  void restore(Checkpoint checkpoint) {
    if (loss.isPresent()) {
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
    if (loss.isPresent() && (due || (last && keepsBest))) {
      Parameters model = parameters.get();
      double now = loss.get().applyAsDouble(model);
      if (!Double.isFinite(now)) {
        throw new DivergedException(
            "step %d: the loss on the validation examples is %s: the model diverged"
                .formatted(step, now));
      }
      better = now < lowest();
      if (better && due) {
        best = Optional.of(BestModel.copyOf(step, model));
        lowest = OptionalDouble.of(now);
      }
    }
    boolean kept = keepsBest && !better;
    if (best.isPresent() && best.get().isKept() != kept) {
      best = Optional.of(best.get().withKept(kept));
    }
  }

  private double lowest() {
    if (lowest.isEmpty() && best.isPresent()) {
      try (Parameters model = best.get().model()) {
        lowest = OptionalDouble.of(loss.orElseThrow().applyAsDouble(model));
      }
    }
    return lowest.orElse(Double.POSITIVE_INFINITY);
  }

  /** Whether the run stops at a step. Before {@link #step}, whether it will unless it improves. */
  boolean stopsAt(long step) {
    return patience > 0
        && step % delta == 0
        && best.isPresent()
        && step - best.get().step() >= patience;
  }

  boolean keepsBest() {
    return keepsBest;
  }

  /** The earlier model that is the run's result; empty if the latest one is. */
  Optional<BestModel> kept() {
    return best.filter(BestModel::isKept);
  }

  /** A trainer's state, and what this needs to resume. */
  Map<String, float[]> addTo(Map<String, float[]> state) {
    if (best.isEmpty()) {
      return state;
    }
    Map<String, float[]> all = new HashMap<>(state);
    all.putAll(best.get().arrays());
    return all;
  }

  /** A line on why the run ended at a step, or which model it keeps; empty if it chose neither. */
  String note(long step) {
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
