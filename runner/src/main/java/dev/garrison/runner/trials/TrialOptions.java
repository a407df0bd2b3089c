package dev.garrison.runner.trials;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Sets;
import dev.garrison.core.Bindings;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.options.Scope;
import dev.garrison.runner.schedules.LearningRate;
import dev.garrison.runner.stored.ServerRate;
import dev.garrison.runner.trainers.server.AsynchronousTrainer;
import dev.garrison.runner.trainers.server.ParameterServerTrainer;
import java.util.Set;
import java.util.stream.LongStream;

/** Derives the options of a {@link TrialRun} from those of its run. */
public final class TrialOptions {
  /** A long run's rate falls almost to zero, which would waste most of the few steps. */
  private static final double MIN_DECAY = 1.0 / 128;

  /** The options that affect a run's numbers, and that a trial still leaves out. */
  private static final Set<RunOption<?>> LEFT_OUT =
      Set.of(
          // The caller supplies the examples and the first weights
          Flags.EXPERIMENT,
          Flags.MODEL,
          Flags.BATCH_SIZE,
          Flags.PARTITION,
          Flags.SOURCE,
          Flags.SCHEMA,
          Flags.SITE_TRAINING,
          Flags.PERSONAL,
          HostFlags.INIT_FROM,
          // The caller scores the last model
          Flags.VALIDATION_SHARE,
          Flags.EARLY_STOPPING,
          Flags.KEEP_BEST,
          Flags.VALIDATION_DELTA,
          // Audits look for broken machines, and refuse an attack that forges rows
          Flags.AUDIT,
          // No choice may depend on these
          Flags.SEED,
          Flags.ATTACK,
          Flags.NB_REAL_BYZ_WORKERS,
          Flags.BYZANTINE_IDS,
          Flags.BYZANTINE_PLACEMENT,
          Flags.ATTACKER_DATA,
          Flags.SAMPLED_ATTACKERS,
          Flags.LOCAL_ATTACK,
          Flags.NB_LOCAL_BYZ_WORKERS,
          Flags.LOCAL_ATTACK_IDS);

  /** The options that name workers, or count some of them. */
  static final Set<String> ABOUT_WORKERS =
      Flags.names(
          Flags.TRAINER,
          Flags.ASSIGNMENT,
          Flags.PARTICIPATION,
          Flags.ROUND_F,
          Flags.TRUSTED_WORKERS,
          Flags.BUFFER,
          Flags.MAX_STALENESS,
          Flags.STALENESS_POWER,
          Flags.PACE);

  /** The further options that make up a defence, or that rest on one. */
  private static final Set<String> OF_THE_DEFENCE =
      Flags.names(
          Flags.NB_DECL_BYZ_WORKERS,
          Flags.AGGREGATOR,
          Flags.PRE_AGGREGATORS,
          Flags.STATE_AGGREGATOR,
          Flags.TRUSTED_EXAMPLES,
          Flags.EXCLUDE_AFTER,
          Flags.WEIGHTS,
          Flags.WEIGHT_CAP,
          Flags.CLASS_WEIGHTS,
          Flags.LOGIT_OFFSET);

  private TrialOptions() {}

  /**
   * Shortens a run. Its rate falls as far as in the whole run, but in fewer steps.
   *
   * @param run not private, since no budget would cover the trial
   * @param runSteps its length; not positive if it has no end
   */
  public static TrialRun of(
      PluginRegistry registry, OptionValues run, long runSteps, long maxSteps) {
    long length = runSteps > 0 ? runSteps : Long.MAX_VALUE;
    OptionValues options = inherit(run, Math.min(length, maxSteps));
    // Other trainers run the user's code, or have attackers among their arguments
    if (!registry.isOneOf(
        Flags.TRAINER.get(run), ParameterServerTrainer.class, AsynchronousTrainer.class)) {
      options = options.without(ABOUT_WORKERS);
    }
    if (length > maxSteps) {
      PluginSpec schedule = compressed(registry, ServerRate.of(run), length, maxSteps);
      options =
          options
              .without(Flags.names(Flags.LEARNING_RATE))
              .with(Flags.LEARNING_RATE.name(), schedule);
    }
    return new TrialRun(options);
  }

  /** The same for a configured run. */
  static TrialRun of(PluginRegistry registry, RunConfig run, long runSteps, long maxSteps) {
    return of(registry, run.options(), runSteps, maxSteps);
  }

  /**
   * Repeats a finished run with one worker and no defence. No choice rests on such a control, so it
   * keeps the run's seed, first weights and schedule.
   */
  public static TrialRun controlOf(RunConfig run, long steps) {
    OptionValues all = run.options();
    Set<String> ofStart = Flags.names(Flags.SEED, HostFlags.INIT_FROM);
    return new TrialRun(
        inherit(all, steps)
            .without(Sets.union(ABOUT_WORKERS, OF_THE_DEFENCE))
            .with(all.without(Sets.difference(all.given(), ofStart)))
            .with(PooledTraining.undefended(run)));
  }

  private static OptionValues inherit(OptionValues run, long steps) {
    checkArgument(!Flags.PRIVACY.isGiven(run), "a private run makes no trial");
    return run.without(Sets.difference(run.given(), Flags.names(TrialOptions::isInherited)))
        .with(Flags.MAX_STEP.name(), steps)
        .with(HostFlags.CHECKPOINT_DIR.name(), "-");
  }

  private static boolean isInherited(RunOption<?> option) {
    boolean affectsNumbers = option.scope() == Scope.RESULT || option.scope() == Scope.RESOLVED;
    return (affectsNumbers || option.equals(Flags.AGGREGATION_THREADS))
        && !LEFT_OUT.contains(option)
        && option.companion().map(TrialOptions::isInherited).orElse(true);
  }

  private static PluginSpec compressed(
      PluginRegistry registry, PluginSpec spec, long length, long steps) {
    LearningRate rate = registry.create(LearningRate.KIND, spec, Bindings.none());
    double peak = LongStream.range(0, steps).mapToDouble(rate::at).max().orElseThrow();
    double last = rate.at(length - 1);
    double decay = last > MIN_DECAY * peak ? Math.min(1, last / peak) : MIN_DECAY;
    return PluginSpec.of("exponential")
        .set("initial-rate", Double.toString(peak))
        .set("decay-rate", Double.toString(decay))
        .set("decay-step", Long.toString(steps));
  }
}
