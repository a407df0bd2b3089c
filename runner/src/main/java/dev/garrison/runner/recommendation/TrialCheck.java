package dev.garrison.runner.recommendation;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.ServerGradient;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import dev.garrison.runner.trainers.server.CheckedServer;
import dev.garrison.runner.trials.TrialPlugins;
import dev.garrison.runner.validation.Validations;
import dev.garrison.runner.weights.StartingPoint;
import java.util.List;

/** Refuses a run's mistakes with the run's own checks, before any time is spent on measuring. */
final class TrialCheck {
  private TrialCheck() {}

  /**
   * Checks the plugins, the defence and the workers' plan against the data.
   *
   * @throws UserException as the run would
   */
  static void refuseMistakes(RunConfig asked, StartingPoint start) {
    // The run repeats the remarks of these steps
    Quietly.get(() -> check(AttackerDataChoice.complete(asked, start::experiment), start));
  }

  private static WorkerPlan check(RunConfig config, StartingPoint start) {
    TrainerParts own = start.parts();
    PluginRegistry registry = own.registry();
    checkArguments(registry, Flags.TRAINER, Trainer.KIND, List.of(config.trainer()));
    boolean named = config.isServed() && config.isGiven(Flags.AGGREGATOR);
    List<PluginSpec> rule = named ? List.of(config.aggregator()) : List.of();
    checkArguments(registry, Flags.AGGREGATOR, Aggregator.KIND, rule);
    checkArguments(registry, Flags.PRE_AGGREGATORS, PreAggregator.KIND, config.preAggregators());
    boolean outside =
        anyIsOutside(registry, Flags.AGGREGATOR, rule)
            || anyIsOutside(registry, Flags.PRE_AGGREGATORS, config.preAggregators());
    try (TrainerParts parts =
        own.withSameModel(registry, config, own.transport(), start.experiment())) {
      // A user's rule may keep records or state of its own, so only a trial or the run builds it
      boolean buildsRule = named && !outside;
      if (buildsRule) {
        CheckedServer.checkEarly(parts);
      }
      // The plan refuses data that the server cannot read
      WorkerPlan plan = new WorkerPlan(parts, Participation.of(config));
      if (buildsRule) {
        ServerGradient.of(parts).ifPresent(ServerGradient::close);
      }
      CheckedServer.checkBatches(parts.experiment());
      Validations.check(parts);
      return plan;
    }
  }

  private static void checkArguments(
      PluginRegistry registry, RunOption<?> option, PluginKind<?> kind, List<PluginSpec> specs) {
    try {
      specs.forEach(spec -> registry.check(kind, spec));
    } catch (UserException e) {
      throw e.inOption(option.name());
    }
  }

  private static boolean anyIsOutside(
      PluginRegistry registry, RunOption<?> option, List<PluginSpec> specs) {
    return specs.stream().anyMatch(spec -> TrialPlugins.isOutside(registry, option, spec));
  }
}
