package dev.garrison.runner.cli;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.math.LongMath;
import com.google.gson.JsonObject;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Option;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Scope;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.recommendation.FallingRate;
import dev.garrison.runner.recommendation.Recommendation;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.training.Kinds;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Turns a run's folder into the options that go on with that run. Immutable. */
public final class ResumedRun {
  private static final String RUN = "run";
  private static final ImmutableSet<String> OF_CLUSTER =
      Sets.difference(Flags.in(Scope.PLACEMENT, Scope.LAUNCH), Flags.names(HostFlags.SERVER))
          .immutableCopy();

  private final Path dir;
  private final SavedRun saved;

  /**
   * @throws UserException if no run has begun in the folder
   */
  public ResumedRun(Path dir) {
    if (!Files.isDirectory(dir)) {
      throw new UserException(dir + ": no such folder; name that of a run");
    }
    this.dir = dir;
    this.saved = SavedRun.read(dir);
    saved.checkUnchanged();
  }

  /** Whether a word names the folder of a run. */
  public static boolean isFolder(String word) {
    return new File(word, SavedRun.FILE).isFile();
  }

  /** The cluster of the run's latest steps, whatever has become of the file that named it. */
  public Optional<ClusterSpec> cluster() {
    return saved.get(json ->
        Optional.ofNullable(json.getAsJsonObject(RUN).getAsJsonObject("cluster"))
            .map(cluster -> ClusterSpec.parse(cluster.get("nodes").toString())));
  }

  /** The step at which the latest command was to end; 0 if it had no end. */
  long plannedStep() {
    return saved.get(json -> {
      JsonObject run = json.getAsJsonObject(RUN);
      if (run.has(Flags.UNTIL_STEP.name())) {
        return run.get(Flags.UNTIL_STEP.name()).getAsLong();
      }
      long steps = run.get(Flags.MAX_STEP.name()).getAsLong();
      return steps > 0 ? LongMath.saturatedAdd(json.get("first-step").getAsLong(), steps) : 0;
    });
  }

  /** Whether it has ended with all its planned steps. */
  boolean isComplete() {
    return saved.hasEnded()
        && Degradation.of(saved).isEmpty()
        && plannedStep() > 0
        && latestStep() >= plannedStep();
  }

  /**
   * Refuses a run whose last checkpoint is damaged. No training may follow in this process, since
   * reading fixes TensorFlow's number of threads.
   */
  void checkLastCheckpoint() {
    UncheckedIo.read(dir, () -> new CheckpointStore(dir, 1, 1).last(0))
        .ifPresent(Checkpoint::close);
  }

  /**
   * Returns the runner's options. They leave the choice of the cluster to the caller.
   *
   * @param given the user's; without a length, the run makes its planned steps
   */
  public OptionValues options(OptionValues given) {
    Option.refuseAny(
        given,
        "does not go with resuming " + dir + "; leave it out",
        HostFlags.CONFIG,
        HostFlags.CHECKPOINT_DIR,
        HostFlags.OVERWRITE);
    OptionValues options =
        given.with(ConfigFile.OPTION, dir).with(HostFlags.CHECKPOINT_DIR.name(), dir);
    if (!Flags.PLUGINS.isGiven(given) && Flags.PLUGINS.isGiven(saved.options())) {
      // Naming a cluster would replace them
      options = options.with(Flags.PLUGINS.name(), saved.options().all(Flags.PLUGINS.name()));
    }
    if (Flags.hasLength(given)) {
      return withRateThatLearns(options);
    }
    long planned = plannedStep();
    return options.with((planned > 0 ? Flags.UNTIL_STEP : Flags.MAX_STEP).name(), planned);
  }

  /** A rate that falls to zero at the planned end falls once more over the further steps. */
  private OptionValues withRateThatLearns(OptionValues options) {
    long step = latestStep();
    Optional<FallingRate> rate = FallingRate.of(saved.identity()).filter(old -> step <= old.end());
    if (rate.isEmpty() || Flags.LEARNING_RATE.names().stream().anyMatch(options::has)) {
      return options;
    }
    // The run itself gives the warnings about its options
    OptionValues here = options.with(HostFlags.SERVER.name(), ConfigFile.NO_SERVER);
    RunConfig config =
        RunConfig.ofCommandLine(
            Quietly.get(() -> ConfigFile.complete(here.without(OF_CLUSTER))), warning -> {});
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, Flags.plugins(options))) {
      long last = Recommendation.lastStep(registry, config, step);
      return last > rate.get().end()
          ? options.with(Flags.LEARNING_RATE.name(), rate.get().extendedTo(last).spec())
          : options;
    }
  }

  private long latestStep() {
    return UncheckedIo.read(
        dir, () -> new CheckpointStore(dir, 1, 1).steps().stream().max(Long::compare).orElse(0L));
  }
}
