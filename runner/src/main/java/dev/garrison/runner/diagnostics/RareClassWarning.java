package dev.garrison.runner.diagnostics;

import com.google.common.collect.ImmutableMap;
import dev.garrison.cluster.Assignment;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.results.scores.RareClass;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.OutlierRules;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.ClassBalance;
import java.util.List;
import java.util.Optional;

/** Warns before training if a run's defence and batch size are likely to erase a rare class. */
public final class RareClassWarning {
  private RareClassWarning() {}

  /** At most one line. */
  public static Optional<String> of(TrainerParts parts, Trainer trainer) {
    RunConfig config = parts.config();
    List<String> rules =
        OutlierRules.among(
            parts.registry(),
            ImmutableMap.of(
                Flags.PRE_AGGREGATORS.name(), config.preAggregators(),
                Flags.AGGREGATOR.name(),
                    config.isServed() ? List.of(config.aggregator()) : List.of(),
                Flags.TRAINER.name(), List.of(config.trainer())),
            config.population().declared());
    if (rules.isEmpty() || config.rounds().participants() == 1) {
      return Optional.empty();
    }
    String defence = String.join(" + ", rules);
    return RareClass.of(parts.experiment())
        .flatMap(rare ->
            ofShards(rare, defence, parts.experiment().train(), trainer)
                .or(() -> ofBatches(rare, defence, parts)));
  }

  private static Optional<String> ofShards(
      RareClass rare, String defence, Dataset train, Trainer trainer) {
    return train.access() != ExampleAccess.RANDOM
        ? Optional.empty()
        : rare.amongFew(
            defence,
            train,
            trainer.assignments().byWorker().values().stream().map(Assignment::shard).toList());
  }

  private static Optional<String> ofBatches(RareClass rare, String defence, TrainerParts parts) {
    Experiment experiment = parts.experiment();
    return ClassBalance.inBatches(parts)
        ? Optional.empty()
        : rare.warning(
            defence,
            experiment.batchSize(),
            parts.config().rounds().localSteps(),
            parts.config().momentum().beta(),
            ClassBalance.isAvailable(parts));
  }
}
