package dev.garrison.runner.cli.internal;

import com.google.common.collect.Sets;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.partitions.Unsuspected;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.internal.Flags;
import dev.garrison.runner.options.internal.HostFlags;
import dev.garrison.runner.options.internal.Scope;
import dev.garrison.runner.recommendation.Recommendation;
import dev.garrison.runner.trials.PooledTraining;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Replaces a short form's defence by pooled training without the suspects, where that is clearly
 * better and the user has said nothing about workers or a defence.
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

  /**
   * Returns the options of pooled training if it is to replace the defended run.
   *
   * @param settled whether a resumed run is pooled; empty for a new run
   */
  Optional<OptionValues> insteadOf(
      OptionValues defended, Optional<Boolean> settled, Consumer<String> reasons) {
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
    OptionValues pooled = pooled(defended, config, experiment.batchSize());
    boolean chosen =
        settled.isPresent()
            || PooledTraining.wins(registry, experiment, config, parse(pooled), reasons);
    return chosen ? Optional.of(pooled) : Optional.empty();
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

  private OptionValues pooled(OptionValues defended, RunConfig config, int batchSize) {
    Set<String> dropped = new HashSet<>(Flags.names(Flags.NB_DECL_BYZ_WORKERS));
    dropped.add(Flags.NB_DECL_BYZ_WORKERS.alias().orElseThrow());
    dropped.addAll(
        Sets.intersection(
            recommended.chosen().given(),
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
