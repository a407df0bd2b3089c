package dev.garrison.runner.recommendation.task;

import dev.garrison.core.OptionValues;
import dev.garrison.data.sources.SourceAudit;
import dev.garrison.experiments.partitions.BySource;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trials.PooledTraining;
import java.util.Optional;

/**
 * Lets the checked findings decide which sources share the suspects' worker. The partition's
 * default follows the screening alone, since the commands of earlier releases depend on that.
 */
final class PackingChoice {
  private PackingChoice() {}

  /** Adds the partition where the two differ, unless the user or a resumed run has settled it. */
  static OptionValues addTo(OptionValues given, DataSummary data, Optional<EarlierRun> earlier) {
    String key = Flags.PARTITION.name();
    if (!data.hasSources()
        || given.has(key)
        || data.experiment().args().containsKey(key)
        || RunConfig.isEnsemble(given)) {
      return given;
    }
    boolean checked =
        earlier
            .filter(run -> run.resumed() && !PooledTraining.isUsedBy(run.data()))
            .map(run -> BySource.isChecked(run.data().args().getOrDefault(key, "")))
            .orElseGet(() -> checksChangeSuspects(data));
    return checked ? given.with(key, BySource.CHECKED) : given;
  }

  private static boolean checksChangeSuspects(DataSummary data) {
    return SourceAudit.of(data.allRows()).findings().stream()
        .anyMatch(source -> source.isFaulty() != source.setApart());
  }

  /** Returns whether the options or the table ask for that partition. */
  static boolean isChecked(OptionValues given, DataSummary data) {
    String key = Flags.PARTITION.name();
    return BySource.isChecked(
        given.text(key).orElse(data.experiment().args().getOrDefault(key, "")));
  }
}
