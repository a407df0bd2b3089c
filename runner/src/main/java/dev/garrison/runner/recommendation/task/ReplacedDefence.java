package dev.garrison.runner.recommendation.task;

import com.google.common.collect.Sets;
import dev.garrison.aggregators.Average;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.ShellWords;
import dev.garrison.data.sources.SourceWorkers;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.recommendation.Recommendation;
import dev.garrison.runner.recommendation.RunKind;
import dev.garrison.runner.sources.SourceInput;
import dev.garrison.runner.trials.PooledTraining;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.logging.log4j.LogManager;

/**
 * Restores the defended run that the short form replaced by pooled training, where the options
 * beside {@code --from} ask for an attack, a rule or f. A pooled run does not store that defence,
 * so the short form's choices of workers, batch size, chain and class weights are made again.
 */
public final class ReplacedDefence {
  /** The options that make no sense for one worker without a defence. */
  private static final Set<String> ASKING =
      Flags.names(
          Flags.AGGREGATOR,
          Flags.PRE_AGGREGATORS,
          Flags.NB_DECL_BYZ_WORKERS,
          Flags.ATTACK,
          Flags.NB_REAL_BYZ_WORKERS,
          Flags.LOCAL_ATTACK,
          Flags.NB_LOCAL_BYZ_WORKERS);

  /** The options that pooling has set, apart from the batch size. */
  private static final Set<String> POOLING =
      Flags.names(Flags.NB_WORKERS, Flags.AGGREGATOR, Flags.PARTITION);

  /** The options that say where the data and the code are now. */
  private static final Set<String> PLACES = Flags.names(Flags.EXPERIMENT, Flags.PLUGINS);

  private static final Set<String> PARTITION = Flags.names(Flags.PARTITION);

  private ReplacedDefence() {}

  /**
   * Adds the options that {@code --from} names to the given ones, like {@link ConfigFile#complete}.
   * Reads the table if it has to restore a defence.
   */
  public static OptionValues complete(OptionValues given) {
    // Beside a model that takes the source, the run that it replaced is stored
    OptionValues options =
        given
            .text(ConfigFile.OPTION)
            .filter(from -> asksForDefence(given))
            .flatMap(SourceInput::runWithoutIt)
            .map(dir -> given.with(ConfigFile.OPTION, dir))
            .orElse(given);
    if (!options.equals(given)) {
      LogManager.getLogger()
          .info(
              "--from: that run is pooled, so your options apply to its run without the source as an input");
    }
    return ConfigFile.complete(
        options,
        stored -> isPooled(stored) && asksForDefence(given) ? restore(stored, given) : stored);
  }

  /** A user who asks for the pooled rows or for one worker keeps them. */
  private static boolean asksForDefence(OptionValues given) {
    return ASKING.stream().anyMatch(given::has)
        && !hasOneWorker(given)
        && !PooledTraining.isUsedBy(RunConfig.experiment(given));
  }

  private static boolean isPooled(OptionValues stored) {
    return hasOneWorker(stored)
        && Flags.EXPERIMENT.isGiven(stored)
        && Flags.AGGREGATOR.find(stored).filter(rule -> rule.isOneOf(Average.class)).isPresent()
        && PooledTraining.isUsedBy(RunConfig.experiment(stored));
  }

  private static boolean hasOneWorker(OptionValues options) {
    return options.text(Flags.NB_WORKERS.name()).equals(Optional.of("1"));
  }

  private static OptionValues restore(OptionValues stored, OptionValues given) {
    OptionValues task = withoutPartition(stored.without(POOLING));
    OptionValues located = task.with(given.without(Sets.difference(given.given(), PLACES)));
    try (PluginRegistry registry = Abilities.pluginsAtHand(located)) {
      PluginSpec table = RunConfig.experiment(located).without(PARTITION);
      DataSummary data = DataSummary.read(registry, table);
      if (!data.hasSources()) {
        return stored;
      }
      SourceWorkers workers = ChosenOptions.sourceWorkers(OptionValues.none(), data);
      OptionValues chosen =
          OptionValues.none()
              .with(Flags.NB_WORKERS.name(), workers.workers())
              .with(Flags.NB_DECL_BYZ_WORKERS.name(), workers.f());
      int batchSize =
          new ChosenOptions(registry, OptionValues.none(), data, Optional.empty(), Optional.empty())
              .batchSize();
      if (hasEnlargedBatch(stored, PooledTraining.batchSize(workers.workers(), batchSize))) {
        chosen = chosen.with(Flags.BATCH_SIZE.name(), batchSize);
      }
      RunConfig open = RunConfig.of(RunOptions.anew(located.with(chosen)));
      chosen = chosen.with(Recommendation.of(registry, open, RunKind.SHORT_FORM).chosen());
      LogManager.getLogger()
          .info(
              "--from: that run is pooled, so your options apply to the defended run that it replaced, which has {}",
              ShellWords.join(chosen.words()));
      return task.with(chosen);
    }
  }

  /**
   * Returns whether pooling chose the stored batch size. A user may have typed the same number, but
   * the short form writes a typed option after the chosen ones, and so after the number of workers.
   */
  private static boolean hasEnlargedBatch(OptionValues stored, int enlarged) {
    List<String> order = List.copyOf(stored.given());
    return stored.text(Flags.BATCH_SIZE.name()).equals(Optional.of(Integer.toString(enlarged)))
        && order.indexOf(Flags.BATCH_SIZE.name()) < order.indexOf(Flags.NB_WORKERS.name());
  }

  /** An upgrade may have written the partition into the experiment's own arguments. */
  private static OptionValues withoutPartition(OptionValues options) {
    String name = Flags.EXPERIMENT.name();
    return options
        .text(name)
        .map(text -> options.with(name, PluginSpec.parse(text).without(PARTITION)))
        .orElse(options);
  }
}
