package dev.garrison.deploy;

import com.google.common.collect.ImmutableMap;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.redundancy.BatchAssignment;
import dev.garrison.attacks.Attack;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.optimizers.Optimizer;
import dev.garrison.runner.options.internal.Flags;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.training.Kinds;
import java.util.List;

/**
 * Finds misspelt plugins before any node is started. Their arguments are checked by the run, which
 * may need its data for that.
 */
public final class PluginNames {
  private static final ImmutableMap<String, PluginKind<?>> KINDS =
      ImmutableMap.of(
          Flags.EXPERIMENT.name(),
          Experiment.KIND,
          Flags.AGGREGATOR.name(),
          Aggregator.KIND,
          Flags.PRE_AGGREGATORS.name(),
          PreAggregator.KIND,
          Flags.ATTACK.name(),
          Attack.KIND,
          Flags.MEASURE_ATTACK.name(),
          Attack.KIND,
          Flags.LOCAL_ATTACK.name(),
          Attack.KIND,
          Flags.OPTIMIZER.name(),
          Optimizer.KIND,
          Flags.CODEC.name(),
          Codec.KIND,
          Flags.TRAINER.name(),
          Trainer.KIND,
          Flags.ASSIGNMENT.name(),
          BatchAssignment.KIND);

  private PluginNames() {}

  /**
   * Checks a run's options.
   *
   * @throws UserException if a plugin is unknown, or {@code --plugins} cannot be loaded
   */
  public static void check(OptionValues run) {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, RunConfig.plugins(run))) {
      KINDS.forEach(
          (option, kind) -> {
            for (String text : run.all(option)) {
              String name = OptionValues.spec(option, text, List.of()).name();
              try {
                registry.describe(kind, name);
              } catch (UserException e) {
                throw e.inOption(option);
              }
            }
          });
    }
  }
}
