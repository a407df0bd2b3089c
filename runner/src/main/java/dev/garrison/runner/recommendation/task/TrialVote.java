package dev.garrison.runner.recommendation.task;

import dev.garrison.runner.trials.SourceGroups;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Keeps f sources from deciding a comparison of trials, by {@link SourceGroups#middle}.
 *
 * @param f as the user gave it
 */
record TrialVote(Optional<Integer> f) {
  /** Returns the validation rows that count, which are all if the table has no sources. */
  int[] rows(Trial trial, IntToDoubleFunction value) {
    if (trial.sources().isEmpty()) {
      return IntStream.range(0, trial.rows()).toArray();
    }
    return SourceGroups.middle(trial.sources().get(), f, value);
  }

  /** Returns a trial without the groups with the highest and the lowest errors. */
  Trial trimmed(Trial trial) {
    return trial.only(rows(trial, trial::error));
  }
}
