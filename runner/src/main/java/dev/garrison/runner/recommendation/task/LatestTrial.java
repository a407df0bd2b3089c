package dev.garrison.runner.recommendation.task;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.data.leaks.LeakReview;
import dev.garrison.results.scores.LatestScore;
import dev.garrison.runner.options.Flags;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tries what the short form would do under {@code split:latest}. No choice depends on it. */
final class LatestTrial {
  /** A loss of accuracy or R² up to this one is not worth a warning. */
  private static final double MAX_HARMLESS_LOSS = 0.01;

  private LatestTrial() {}

  /** Empty unless the reader advises that split, and trials are possible. */
  static Optional<LatestScore> of(
      PluginRegistry registry, OptionValues given, DataSummary data, ModelSearch.Choice chosen) {
    return data.review()
        .flatMap(LeakReview::timeOrder)
        .flatMap(order -> DataSummary.tryRead(registry, latest(data.experiment(), order)))
        .flatMap(
            new ModelSearch(registry, given, new Contests(registry, given), unsaid -> {})::choose)
        .map(choice -> tested(registry, given, choice))
        .filter(trial -> Double.isFinite(trial.score()))
        .map(
            trial ->
                new LatestScore(
                    trial.metric(),
                    trial.score(),
                    trial.rows(),
                    isNoWorse(trial, tested(registry, given, chosen))));
  }

  private static Trial tested(
      PluginRegistry registry, OptionValues given, ModelSearch.Choice choice) {
    return Trials.tested(registry, Flags.WORKER_THREADS.get(given), choice.data())
        .of(List.of(choice.recipe()))
        .get(0);
  }

  /**
   * A score that a constant answer reaches too shows nothing, as when the latest rows are all of
   * one class.
   */
  private static boolean isNoWorse(Trial latest, Trial usual) {
    return latest.classes() == usual.classes()
        && latest.score() >= usual.score() - MAX_HARMLESS_LOSS
        && latest.score() > (latest.classes() ? latest.baseline() : 0);
  }

  private static PluginSpec latest(PluginSpec spec, LeakReview.TimeOrder order) {
    Map<String, String> args = new LinkedHashMap<>(spec.args());
    args.put("split", "latest");
    args.remove("split-by");
    order.column().ifPresent(column -> args.put("split-by", column));
    return new PluginSpec(spec.name(), ImmutableMap.copyOf(args));
  }
}
