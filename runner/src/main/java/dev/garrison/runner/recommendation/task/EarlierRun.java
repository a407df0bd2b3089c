package dev.garrison.runner.recommendation.task;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.data.items.MajorityLabels;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.state.RetiredStage;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.stored.StoredTable;
import dev.garrison.runner.trials.PooledTraining;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The run that a short form resumes, or takes its weights from. Its choices stand, since another
 * release or processor might choose otherwise.
 *
 * @param options as that run stored them
 * @param resumed false if only its weights are used
 * @param saved its description
 */
record EarlierRun(OptionValues options, boolean resumed, SavedRun saved) {

  private static final ImmutableList<RunOption<?>> OF_THE_METHOD =
      ImmutableList.of(
          Flags.PRE_AGGREGATORS,
          Flags.OPTIMIZER,
          Flags.LEARNING_RATE,
          Flags.L1_REGULARIZE,
          Flags.CLASS_WEIGHTS);

  /** Empty if there is none with this kind of data and this label. */
  static Optional<EarlierRun> find(OptionValues given, PluginSpec data) {
    return HostFlags.CHECKPOINT_DIR
        .get(given)
        .filter(
            dir -> !HostFlags.OVERWRITE.isGiven(given) && Files.exists(dir.resolve("checkpoint")))
        .flatMap(SavedRun::findIntact)
        .map(run -> of(run, true))
        .or(() ->
            HostFlags.INIT_FROM.get(given).flatMap(SavedRun::findIntact).map(run -> of(run, false)))
        .filter(run ->
            run.data().name().equals(data.name())
                && Objects.equals(run.data().args().get("label"), data.args().get("label")));
  }

  private static EarlierRun of(SavedRun run, boolean resumed) {
    return new EarlierRun(
        resumed ? RetiredStage.replacedIn(run.options(), run) : run.options(), resumed, run);
  }

  PluginSpec data() {
    return RunConfig.experiment(options);
  }

  /** Returns data with the arguments that this run did not record, if it is resumed. */
  PluginSpec asRead(PluginRegistry registry, PluginSpec data) {
    return resumed ? StoredTable.asRead(registry, data, saved) : data;
  }

  /** Returns a table with this run's argument for majority labels, unless it has its own. */
  PluginSpec withMajority(PluginSpec table) {
    String f = data().args().get(MajorityLabels.ARGUMENT);
    return f == null || table.args().containsKey(MajorityLabels.ARGUMENT)
        ? table
        : table.set(MajorityLabels.ARGUMENT, f);
  }

  /** The options that it has settled, by having them or by lacking them. */
  List<RunOption<?>> settled() {
    if (!resumed) {
      return ImmutableList.of();
    }
    // These follow the findings about sources, which another release may have made otherwise
    boolean bySource =
        data().args().containsKey(Flags.SOURCE.name()) && !PooledTraining.isUsedBy(data());
    ImmutableList.Builder<RunOption<?>> kept =
        ImmutableList.<RunOption<?>>builder().addAll(OF_THE_METHOD);
    if (bySource) {
      kept.add(Flags.BATCH_SIZE, Flags.NB_WORKERS, Flags.NB_DECL_BYZ_WORKERS);
    } else if (Flags.PRIVACY.isGiven(options)) {
      // A private run's batch size scales its gradients, and so belongs to its method
      kept.add(Flags.BATCH_SIZE);
    }
    return kept.build();
  }

  /** Whether it is resumed, and held no examples out. */
  boolean trainsOnAll() {
    return resumed && !Flags.VALIDATION_SHARE.isGiven(options);
  }
}
