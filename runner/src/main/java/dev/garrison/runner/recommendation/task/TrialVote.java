package dev.garrison.runner.recommendation.task;

import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.internal.sources.SourcePacking;
import dev.garrison.experiments.internal.sources.SourceWorkers;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps f sources from deciding a comparison of trials. It packs the sources into groups, and
 * leaves out the f groups with the highest values and the f with the lowest.
 *
 * @param f as the user gave it
 */
record TrialVote(Optional<Integer> f) {
  /** Returns the validation rows that count, which are all if the table has no sources. */
  int[] rows(Trial trial, IntToDoubleFunction value) {
    if (trial.sources().isEmpty()) {
      return IntStream.range(0, trial.rows()).toArray();
    }
    RowSources sources = trial.sources().get();
    SourceWorkers groups =
        SourceWorkers.bySize(
            sources.sizes(),
            source -> false,
            Optional.empty(),
            f.map(given -> Math.min(given, (sources.count() - 1) / 2)));
    return Stream.of(
            sources.rowsByGroup(
                SourcePacking.bySize(sources.sizes(), groups.workers()), groups.workers()))
        .sorted(
            Comparator.comparingDouble(
                rows -> IntStream.of(rows).mapToDouble(value).average().orElseThrow()))
        .skip(groups.f())
        .limit(groups.workers() - 2L * groups.f())
        .flatMapToInt(IntStream::of)
        .toArray();
  }

  /** Returns a trial without the groups with the highest and the lowest errors. */
  Trial trimmed(Trial trial) {
    return trial.only(rows(trial, trial::error));
  }
}
