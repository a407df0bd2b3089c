package dev.garrison.runner.recommendation;

import dev.garrison.core.OptionValues;
import dev.garrison.data.sources.PackedSources;
import dev.garrison.experiments.Dataset;
import dev.garrison.runner.options.Flags;
import java.util.stream.Stream;

/** Makes the choices of the defence that follow from the task of a table in shards. */
final class ShardChoice {
  private ShardChoice() {}

  static OptionValues make(
      OptionValues given, OptionValues task, Dataset train, boolean largeBatches) {
    if (Flags.AGGREGATOR.isGiven(given)) {
      return OptionValues.none();
    }
    OptionValues chosen = rateEndingAtZero(given, task);
    // Rows that are dealt by their hash have one mix of classes, and balancing would read a large
    // batch row by row.
    boolean dealtByHash = PackedSources.of(train).isEmpty();
    return largeBatches && dealtByHash && train.shape().isClassification()
        ? chosen.with(Flags.CLASS_WEIGHTS.name(), "none")
        : chosen;
  }

  /** Lets the task's rate fall to zero, if the user has given a number of steps. */
  private static OptionValues rateEndingAtZero(OptionValues given, OptionValues task) {
    long steps =
        Stream.of(Flags.MAX_STEP.name(), Flags.MAX_STEPS.name(), Flags.UNTIL_STEP.name())
            .mapToLong(name -> given.whole(name, 0))
            .max()
            .orElseThrow();
    return Flags.LEARNING_RATE
        .find(task)
        .flatMap(rate -> TaskSchedule.endingAt(rate, steps))
        .map(rate -> OptionValues.none().with(Flags.LEARNING_RATE.name(), rate.spec()))
        .orElse(OptionValues.none());
  }
}
