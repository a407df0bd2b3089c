package dev.garrison.runner.trials;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.data.items.MajorityLabels;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.partitions.AllExamples;
import dev.garrison.experiments.partitions.ClassBalanced;
import dev.garrison.experiments.partitions.Unsuspected;
import dev.garrison.runner.config.Balancing;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.sources.SourceInput;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trials.SourceTrials.Candidate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;

/** Training without a defence, on the pooled rows of all sources but the suspects. */
public final class PooledTraining {
  /** The one worker's batch stands for those of all workers, up to this size. */
  private static final int MAX_BATCH = 256;

  /** Giving up the defence takes a lead of this many standard errors. */
  private static final double MIN_LEAD = 2;

  /** It must also remove this share of the error, since any lead is clear among enough rows. */
  private static final double MIN_GAIN = 0.05;

  private PooledTraining() {}

  /** Returns whether an experiment's workers draw from the pooled rows. */
  public static boolean isUsedBy(PluginSpec experiment) {
    return pools(experiment.args().getOrDefault(Flags.PARTITION.name(), ""));
  }

  private static boolean pools(String partition) {
    if (partition.isBlank()) {
      return false;
    }
    PluginSpec spec = PluginSpec.parse(partition);
    return spec.isOneOf(Unsuspected.class) || pools(spec.args().getOrDefault("of", ""));
  }

  /** Returns the batch size of one worker that stands for those of a defended run. */
  public static int batchSize(RunConfig defended, int batchSize) {
    return batchSize(defended.population().workers(), batchSize);
  }

  /** Returns the batch size of one worker that stands for a number of workers. */
  public static int batchSize(int workers, int batchSize) {
    long all = (long) batchSize * workers;
    return Math.max(batchSize, (int) Math.min(MAX_BATCH, all));
  }

  /** Returns the options of one worker and the average, in place of a run's defence. */
  public static OptionValues undefended(RunConfig defended) {
    OptionValues options =
        OptionValues.none()
            .with(Flags.NB_WORKERS.name(), 1)
            .with(Flags.AGGREGATOR.name(), "average");
    // The learning rate may rely on a bounded step
    List<String> clips =
        defended.preAggregators().stream()
            .filter(stage -> stage.name().equals("clipping"))
            .map(PluginSpec::toString)
            .toList();
    return clips.isEmpty() ? options : options.with(Flags.PRE_AGGREGATORS.name(), clips);
  }

  /**
   * Returns the experiment of a run's control. One worker draws from all rows, with their own
   * labels. The source is an input if the model and the test rows allow for that.
   */
  public static Experiment control(TrainerParts run) {
    Experiment data = withSourceInput(run).orElse(run.experiment());
    Dataset rows = MajorityLabels.undo(data.train());
    boolean balanced = run.config().balancing().weights() == Balancing.ClassWeights.BALANCED;
    return Experiment.of(
        rows,
        data.test(),
        data.model(),
        batchSize(run.config(), data.batchSize()),
        balanced ? new ClassBalanced(PluginSpec.of("iid"), run.registry()) : new AllExamples());
  }

  private static Optional<Experiment> withSourceInput(TrainerParts run) {
    Experiment own = run.experiment();
    RunConfig config = run.config();
    try {
      // The file may have changed during the run
      return SourceInput.addTo(config.experiment(), own.train())
          .filter(table -> config.resuming().initFrom().isEmpty())
          .map(table ->
              Quietly.get(() -> Experiment.create(run.registry(), table, config.numerics().seed())))
          .filter(read -> SourceInput.haveSameLabels(read.train(), own.train()))
          .filter(read -> SourceInput.haveSameLabels(read.test(), own.test()));
    } catch (UserException e) {
      LogManager.getLogger().debug("the control does not get the source as an input", e);
      return Optional.empty();
    }
  }

  /**
   * Returns whether pooled training is clearly better than the defence on held-out rows.
   *
   * @param reasons takes a line that says which won
   */
  public static boolean wins(
      PluginRegistry registry, Candidate defended, Candidate pooled, Consumer<String> reasons) {
    int f = defended.run().population().declared();
    Optional<String> source =
        SourceInput.columnOf(pooled.data().train())
            .map(column -> " and with the source %s as an input".formatted(Escape.excerpt(column)));
    try {
      Comparison result = compare(new SourceTrials(registry, defended.data()), defended, pooled, f);
      String errors = result.describe("with the defence", "pooled");
      reasons.accept(
          isClear(result)
              ? "pooled training without the suspects%s, since it is clearly better: %s; a new run with --f %d keeps the defence"
                  .formatted(source.orElse(""), errors, f)
              : "the defended model, since pooled training is not clearly better: " + errors);
      return isClear(result);
    } catch (UserException | DivergedException e) {
      reasons.accept(
          "the defended model, since pooled training could not be compared: " + e.getMessage());
      return false;
    }
  }

  /**
   * Returns whether pooled training is clearly better with the source as an input than without it.
   *
   * @param f how many groups of sources cannot decide that
   */
  public static boolean needsSource(
      PluginRegistry registry, Candidate blind, Candidate withSource, int f) {
    try {
      return isClear(compare(new SourceTrials(registry, blind.data()), blind, withSource, f));
    } catch (UserException | DivergedException e) {
      LogManager.getLogger().debug("the source is no input, since a trial failed", e);
      return false;
    }
  }

  private static Comparison compare(SourceTrials trials, Candidate usual, Candidate other, int f) {
    Comparison first = trials.compare(usual, other, f);
    // Otherwise a source could hide its poison among the held-out rows
    return isClear(first) ? trials.compareOnAllRows(usual, other, f) : first;
  }

  private static boolean isClear(Comparison result) {
    return result.otherLeadsBy(MIN_LEAD) && result.other() < (1 - MIN_GAIN) * result.usual();
  }
}
