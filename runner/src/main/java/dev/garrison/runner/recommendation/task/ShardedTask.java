package dev.garrison.runner.recommendation.task;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ShardedDataset;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.Selection;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.recommendation.Recommendation;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Gives a table in shards the short form's optimizer, schedule and length. There are no trials of
 * models, since the server has no training rows. A linear model makes the steps in which it
 * converges, and a net stops when its validation loss no longer falls. Immutable.
 */
public final class ShardedTask {
  private static final double VALIDATION_SHARE = 0.1;
  private static final int LARGE_BATCH = 512;
  private static final int LARGE_BATCH_STEPS = 1200;
  private static final int LARGE_BATCH_HALF_LIFE = 300;
  private static final int MIN_BATCHES_PER_SHARD = 20;
  private static final int MAX_NARROW_INPUTS = 200;
  private static final double MIN_COMMON_SHARE = 0.05;
  private static final String VALIDATION_FILE = "validation-file";
  private static final ImmutableList<RunOption<?>> UPDATE =
      ImmutableList.of(Flags.OPTIMIZER, Flags.LEARNING_RATE, Flags.WORKER_MOMENTUM);
  private static final ImmutableList<RunOption<?>> STOPPING =
      ImmutableList.of(Flags.VALIDATION_DELTA, Flags.EARLY_STOPPING, Flags.KEEP_BEST);

  private final OptionValues given;
  private final boolean classification;
  private final Map<String, String> arguments;
  private final Optional<EarlierRun> earlier;

  /** Takes the user's options, which name no experiment. */
  public ShardedTask(OptionValues given, boolean classification) {
    this.given = given;
    this.classification = classification;
    PluginSpec spec =
        RunConfig.experiment(
            given
                .without(Flags.names(Flags.VALIDATION_SHARE))
                .with(Flags.EXPERIMENT.name(), "shards"));
    arguments = spec.args();
    earlier = EarlierRun.find(given, spec);
  }

  /** Returns the share of the rows that the maker of the shards has to hold out for validation. */
  public double validationShare() {
    boolean needed =
        Selection.read(given).isOn()
            || resumed()
                .map(run -> run.data().args().containsKey(VALIDATION_FILE))
                .orElseGet(this::stopsEarly);
    return Flags.VALIDATION_SHARE
        .find(given)
        .orElse(needed && !arguments.containsKey(VALIDATION_FILE) ? VALIDATION_SHARE : 0);
  }

  /** Returns the experiment of the run that these options resume. */
  public Optional<PluginSpec> resumedData() {
    return resumed().map(EarlierRun::data);
  }

  private Optional<EarlierRun> resumed() {
    return earlier.filter(EarlierRun::resumed);
  }

  /** Returns whether the user shapes the update, whose rest is then that of the full form. */
  private boolean hasOwnUpdate() {
    return Flags.names(
            Flags.OPTIMIZER,
            Flags.LEARNING_RATE,
            Flags.LOCAL_STEPS,
            Flags.TRAINER,
            Flags.CODEC,
            HostFlags.INIT_FROM)
        .stream()
        .anyMatch(given::has);
  }

  private boolean isLinear() {
    return Optional.ofNullable(arguments.get(Flags.MODEL.name()))
        .map(ChosenOptions::isLinear)
        .orElse(classification);
  }

  private boolean stopsEarly() {
    return !isLinear()
        && !Flags.hasLength(given)
        && !hasOwnUpdate()
        && Flags.VALIDATION_SHARE.find(given).orElse(VALIDATION_SHARE) > 0;
  }

  /** Returns the options of the run on an experiment {@code shards}. It reads only the manifest. */
  public OptionValues complete(PluginRegistry registry, PluginSpec shards) {
    DataSummary data = summary(registry, shards);
    OptionValues chosen = resumed().map(this::inherit).orElseGet(() -> choose(registry, data));
    if (!Flags.hasLength(given) && !Flags.UNTIL_STEP.isGiven(chosen)) {
      chosen = chosen.with(Flags.UNTIL_STEP.name(), Recipe.linear(data).steps());
    }
    return chosen
        .without(arguments.keySet())
        .with(given)
        .without(Flags.names(Flags.VALIDATION_SHARE))
        .with(Flags.EXPERIMENT.name(), shards);
  }

  private DataSummary summary(PluginRegistry registry, PluginSpec shards) {
    ShardedDataset train =
        (ShardedDataset) Experiment.create(registry, shards, new Seed(0)).train();
    IntSummaryStatistics classes =
        IntStream.of(train.classSizes(IntStream.range(0, train.shards())))
            .filter(size -> size > 0)
            .summaryStatistics();
    double rarestShare = Math.min(1, classes.getMin() / (double) train.size());
    DataSummary.Sample all =
        new DataSummary.Sample(train, (int) classes.getCount(), train.size(), rarestShare);

    return new DataSummary(
        shards.with(given.all(Flags.EXPERIMENT.argsName())), train.schema(), train, () -> all);
  }

  private OptionValues inherit(EarlierRun run) {
    List<RunOption<?>> kept = new ArrayList<>(List.of(Flags.MODEL, Flags.BATCH_SIZE));
    // Otherwise the recommendation takes the stored update, and extends its schedule
    if (Flags.AGGREGATOR.isGiven(given)) {
      kept.addAll(UPDATE);
    }
    if (!Flags.hasLength(given)) {
      kept.addAll(STOPPING);
      kept.add(Flags.UNTIL_STEP);
    }
    return only(run.options(), kept);
  }

  private OptionValues choose(PluginRegistry registry, DataSummary data) {
    OptionValues asked =
        stopsEarly() ? given.with(Flags.VALIDATION_SHARE.name(), VALIDATION_SHARE) : given;
    boolean named = arguments.containsKey(Flags.MODEL.name());
    // Without trials, a regression gets a net, unless thousands of sparse inputs make that too dear
    boolean linear = isLinear() || (!named && !data.textColumns().isEmpty());
    if (!linear && !named) {
      asked = asked.with(Flags.MODEL.name(), "linregnet");
    }
    OptionValues all =
        new ChosenOptions(
                registry,
                asked,
                data,
                Optional.of(Recipe.linear(data)).filter(recipe -> linear),
                Optional.empty())
            .all();
    OptionValues chosen =
        only(
            HostFlags.INIT_FROM.isGiven(given)
                ? earlier.map(EarlierRun::options).orElse(given)
                : all,
            List.of(Flags.MODEL));
    int halfShard = Math.max(1, data.examples() / ((ShardedDataset) data.train()).shards() / 2);
    chosen =
        chosen.with(
            Flags.BATCH_SIZE.name(),
            Math.min(halfShard, all.integer(Flags.BATCH_SIZE.name(), halfShard, 1)));
    if (stopsEarly()) {
      chosen = chosen.with(only(all, STOPPING)).with(only(all, List.of(Flags.UNTIL_STEP)));
    }
    chosen = hasOwnUpdate() ? chosen : chosen.with(only(all, UPDATE));
    boolean largeBatches = suitsLargeBatches(data);
    OptionValues task = largeBatches ? withLargeBatches(chosen) : chosen;
    return task.with(Recommendation.forShardedTask(given, task, data.train(), largeBatches));
  }

  /**
   * Returns whether a net's steps would cost more for their messages than for their rows, of which
   * there are plenty.
   */
  private boolean suitsLargeBatches(DataSummary data) {
    return stopsEarly()
        && !arguments.containsKey(Flags.BATCH_SIZE.name())
        && !given.has(Flags.LEARNING_RATE.argsName())
        && data.shape().features() <= MAX_NARROW_INPUTS
        && data.rarestShare() >= MIN_COMMON_SHARE
        && data.examples() / ((ShardedDataset) data.train()).shards()
            >= MIN_BATCHES_PER_SHARD * LARGE_BATCH;
  }

  /** Trades steps for larger batches, whose lower noise lets the rate fall sooner. */
  private static OptionValues withLargeBatches(OptionValues chosen) {
    return chosen
        .with(Flags.BATCH_SIZE.name(), LARGE_BATCH)
        .with(Flags.UNTIL_STEP.name(), LARGE_BATCH_STEPS)
        .with(
            Flags.LEARNING_RATE.name(),
            Flags.LEARNING_RATE
                .get(chosen)
                .set("decay-step", Integer.toString(LARGE_BATCH_HALF_LIFE)));
  }

  /** Returns some of the options, under their full names. */
  private static OptionValues only(OptionValues all, List<RunOption<?>> wanted) {
    OptionValues selected = OptionValues.none();
    for (RunOption<?> option : wanted) {
      String name = option.alias().filter(all::has).orElse(option.name());
      selected = all.has(name) ? selected.with(option.name(), all.all(name)) : selected;
    }
    return selected;
  }
}
