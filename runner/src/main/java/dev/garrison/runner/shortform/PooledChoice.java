package dev.garrison.runner.shortform;

import com.google.common.collect.Sets;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.partitions.Unsuspected;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Scope;
import dev.garrison.runner.recommendation.Recommendation;
import dev.garrison.runner.recommendation.task.TaskChoice;
import dev.garrison.runner.trials.PooledTraining;
import dev.garrison.runner.trials.SourceTrials.Candidate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Replaces a short form's defence by pooled training without the suspects, where that is clearly
 * better and the user has said nothing about workers or a defence. The pooled model gets the source
 * as an input, as it would without {@code --source}, if that clearly helps.
 *
 * <p>Clearly better means that it leads by 2 standard errors, and removes 5% of the error.
 *
 * @param given the user's options
 * @param recommended the defence that the command has so far
 */
record PooledChoice(PluginRegistry registry, OptionValues given, Recommendation recommended) {
  /** The options that decide a result, and mean the same for one worker without a defence. */
  private static final Set<String> OF_THE_TASK =
      Flags.names(
          Flags.MODEL,
          Flags.BATCH_SIZE,
          Flags.CLASS_WEIGHTS,
          Flags.OPTIMIZER,
          Flags.LEARNING_RATE,
          Flags.L1_REGULARIZE,
          Flags.L2_REGULARIZE,
          Flags.SEED,
          Flags.VALIDATION_SHARE,
          Flags.VALIDATION_DELTA,
          Flags.EARLY_STOPPING,
          Flags.KEEP_BEST,
          Flags.WORKER_THREADS,
          Flags.ONEDNN);

  /** The options of pooled training, with the task that they complete. */
  record Pooled(OptionValues options, TaskChoice task) {}

  /**
   * Returns pooled training if it is to replace the defended run.
   *
   * @param task that of the defended run
   */
  Optional<Pooled> insteadOf(OptionValues defended, TaskChoice task, Consumer<String> reasons) {
    Optional<Boolean> settled = task.resumesPooled();
    RunConfig config = parse(defended);
    boolean open = leavesDefenceOpen(config);
    if (!open && settled.equals(Optional.of(true)) && !Flags.PARTITION.isGiven(given)) {
      // The recommendation would take the stored average for the defence
      throw HostFlags.CHECKPOINT_DIR.refusal(
          "the run there is pooled, and these options ask for a defence; name another folder, or give --overwrite");
    } else if (!open || settled.equals(Optional.of(false))) {
      return Optional.empty();
    }
    Experiment experiment = Recommendation.readQuietly(registry, config);
    Pooled blind = new Pooled(pooled(defended, recommended, experiment.batchSize()), task);
    if (settled.isPresent()) {
      return Optional.of(blind);
    }
    Candidate blindTrial = new Candidate(parse(blind.options()), experiment);
    Candidate defendedTrial = new Candidate(config, experiment);
    Optional<Pooled> withSource = task.withSourceInput().get().map(this::complete);
    if (withSource.isPresent()) {
      Candidate trial = candidate(withSource.get());
      List<String> verdict = new ArrayList<>();
      if (PooledTraining.needsSource(registry, blindTrial, trial, config.population().declared())
          && PooledTraining.wins(registry, defendedTrial, trial, verdict::add)) {
        verdict.forEach(reasons);
        withSource
            .get()
            .task()
            .reasons()
            .forEach(line -> reasons.accept("with that input, " + line));
        return withSource;
      }
    }
    boolean wins = PooledTraining.wins(registry, defendedTrial, blindTrial, reasons);
    return wins ? Optional.of(blind) : Optional.empty();
  }

  /** Makes the pooled run of another task on the same rows. */
  private Pooled complete(TaskChoice task) {
    OptionValues open = ShortFormDefence.withRequiredRule(task.options());
    // Of all that pooling keeps of a recommendation, only a rate depends on the model
    Recommendation own =
        recommended.chosen().has(Flags.LEARNING_RATE.name())
            ? ShortFormDefence.of(task.registry(), given, open.words()).orElseThrow()
            : recommended;
    OptionValues defended = ShortFormDefence.add(own, open);
    int batchSize = Recommendation.readQuietly(task.registry(), parse(defended)).batchSize();
    return new Pooled(pooled(defended, own, batchSize), task);
  }

  private static Candidate candidate(Pooled pooled) {
    RunConfig config = parse(pooled.options());
    return new Candidate(config, Recommendation.readQuietly(pooled.task().registry(), config));
  }

  private boolean leavesDefenceOpen(RunConfig config) {
    Set<String> ofDefence =
        Sets.difference(
            Flags.in(
                Scope.RESULT, Scope.RESOLVED, Scope.PLACEMENT, Scope.DEADLINE, Scope.RECORDING),
            OF_THE_TASK);
    return config.experiment().args().containsKey(Flags.SOURCE.name())
        && !HostFlags.INIT_FROM.isGiven(given)
        && ofDefence.stream().noneMatch(given::has);
  }

  private OptionValues pooled(OptionValues defended, Recommendation defence, int batchSize) {
    RunConfig config = parse(defended);
    Set<String> dropped = new HashSet<>(Flags.names(Flags.NB_DECL_BYZ_WORKERS));
    dropped.add(Flags.NB_DECL_BYZ_WORKERS.alias().orElseThrow());
    dropped.addAll(
        Sets.intersection(
            defence.chosen().given(),
            Flags.names(Flags.PRE_AGGREGATORS, Flags.CLASS_WEIGHTS, Flags.LOGIT_OFFSET)));
    OptionValues options =
        defended
            .without(dropped)
            .with(PooledTraining.undefended(config))
            .with(Flags.PARTITION.name(), Unsuspected.NAME);
    return defended.has(Flags.BATCH_SIZE.name()) && !Flags.BATCH_SIZE.isGiven(given)
        ? options.with(Flags.BATCH_SIZE.name(), PooledTraining.batchSize(config, batchSize))
        : options;
  }

  /** The completed command line is read again, and its warnings are printed then. */
  private static RunConfig parse(OptionValues options) {
    Request request = Request.read(warning -> {}, options.words().toArray(String[]::new));
    return ((Request.Run) request.action()).config();
  }
}
