package dev.garrison.runner.training;

import com.google.common.collect.ImmutableMap;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.redundancy.BatchAssignment;
import dev.garrison.attacks.Attack;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.core.Bindings;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.StandardArguments;
import dev.garrison.experiments.formats.DataFile;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.optimizers.Optimizer;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.MissingF;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.recommendation.Recommendation;
import dev.garrison.runner.schedules.LearningRate;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.RunRules;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import dev.garrison.runner.trainers.server.CheckedServer;
import dev.garrison.runner.transport.Transport;
import java.util.List;

/**
 * Refuses what a run's options alone reveal, for programs that would otherwise start a cluster
 * first. It reads no data, and contacts no host.
 */
public final class EarlyCheck {
  private static final ImmutableMap<RunOption<?>, PluginKind<?>> KINDS =
      ImmutableMap.<RunOption<?>, PluginKind<?>>builder()
          .put(Flags.AGGREGATOR, Aggregator.KIND)
          .put(Flags.STATE_AGGREGATOR, Aggregator.KIND)
          .put(Flags.PRE_AGGREGATORS, PreAggregator.KIND)
          .put(Flags.ATTACK, Attack.KIND)
          .put(Flags.MEASURE_ATTACK, Attack.KIND)
          .put(Flags.LOCAL_ATTACK, Attack.KIND)
          .put(Flags.OPTIMIZER, Optimizer.KIND)
          .put(Flags.CODEC, Codec.KIND)
          .put(Flags.TRAINER, Trainer.KIND)
          .put(Flags.ASSIGNMENT, BatchAssignment.KIND)
          .buildOrThrow();

  private EarlyCheck() {}

  /**
   * Checks only the names of plugins, in options that need not be complete.
   *
   * @throws UserException if a plugin is unknown, or {@code --plugins} cannot be loaded
   */
  public static void ofNames(OptionValues run) {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, RunConfig.plugins(run))) {
      checkNames(registry, run, Flags.EXPERIMENT.name(), Experiment.KIND);
      KINDS.forEach((option, kind) -> checkNames(registry, run, option.name(), kind));
    }
  }

  private static void checkNames(
      PluginRegistry registry, OptionValues run, String option, PluginKind<?> kind) {
    for (String text : run.all(option)) {
      String name = OptionValues.spec(option, text, List.of()).name();
      RunRules.inOption(option, () -> registry.describe(kind, name));
    }
  }

  /**
   * Checks the names and arguments of a run's plugins, and whether its defence can be built.
   *
   * @throws UserException as the run would
   */
  public static void of(RunConfig asked) {
    try (PluginRegistry registry =
        PluginRegistry.load(Kinds.ALL, RunConfig.plugins(asked.options()))) {
      // The run repeats the remarks of these steps
      Quietly.get(() -> check(registry, asked));
    }
  }

  private static RunConfig check(PluginRegistry registry, RunConfig asked) {
    RunConfig config = UpgradedRun.withoutRetired(registry, asked);
    boolean isOpen = DefenceSpec.isLeftOpen(config.options());
    if (isOpen) {
      Recommendation.check(registry, config);
    } else {
      config = UpgradedRun.config(registry, config);
    }
    checkArguments(registry, config);
    if (config.resumed().isEmpty()) {
      MissingF.refuse(registry, config.options());
    }
    // The run builds its own transport, which may read its credentials
    Transport unused =
        run -> {
          throw new IllegalStateException("checking options needs no workers");
        };
    try (TrainerParts parts = new TrainerParts(registry, config, unused, new StopSignal())) {
      if (!isOpen) {
        CheckedServer.checkEarly(parts);
      }
    }
    return config;
  }

  private static void checkArguments(PluginRegistry registry, RunConfig config) {
    OptionValues options = config.options();
    PluginSpec data = config.experiment();
    if (!registry.knows(Experiment.KIND, data.name()) && DataFile.isMeant(data.name())) {
      throw DataFile.inPlaceOfName(data.name()).inOption(Flags.EXPERIMENT.name());
    }
    PluginSpec declared =
        RunRules.inOption(
            Flags.EXPERIMENT.name(), () -> StandardArguments.declared(registry, data));
    check(registry, Flags.EXPERIMENT, Experiment.KIND, declared);
    check(registry, Flags.TRAINER, Trainer.KIND, config.trainer());
    check(registry, HostFlags.TRANSPORT, Transport.KIND, config.transport());
    check(registry, Flags.CODEC, Codec.KIND, config.codec());
    check(registry, Flags.LEARNING_RATE, LearningRate.KIND, config.learningRate());
    config
        .rounds()
        .localLearningRate()
        .ifPresent(spec -> check(registry, Flags.LOCAL_LEARNING_RATE, LearningRate.KIND, spec));
    RunRules.inOption(
        Flags.OPTIMIZER.name(),
        () -> registry.create(Optimizer.KIND, config.optimizer(), Bindings.none()));
    for (PluginSpec stage : config.preAggregators()) {
      check(registry, Flags.PRE_AGGREGATORS, PreAggregator.KIND, stage);
    }
    for (RunOption<PluginSpec> option :
        List.of(Flags.AGGREGATOR, Flags.STATE_AGGREGATOR, Flags.MEASURE_ATTACK)) {
      if (option.isGiven(options)) {
        check(registry, option, KINDS.get(option), option.get(options));
      }
    }
    config.attack().ifPresent(spec -> check(registry, Flags.ATTACK, Attack.KIND, spec));
    if (config.localAttack().isPresent()) {
      PluginSpec attack = config.localAttack().get();
      check(registry, Flags.LOCAL_ATTACK, Attack.KIND, attack);
      WorkerPlan.requireLocal(attack, registry.describe(Attack.KIND, attack.name()).type());
    }
  }

  private static void check(
      PluginRegistry registry, RunOption<?> option, PluginKind<?> kind, PluginSpec spec) {
    try {
      registry.check(kind, spec);
    } catch (UserException e) {
      throw e.inOption(option.name());
    }
  }
}
