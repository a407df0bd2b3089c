package dev.garrison.runner.recommendation;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Reason;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.data.sources.PackedSources;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.state.RetiredStage;
import dev.garrison.runner.stored.RetiredForms;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.stored.ServerRate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The recommended defence for one run, or only the rate if the run names its rule, as ordinary
 * options. The run stores those, so a later recommendation never changes it. Immutable.
 *
 * @param chosen the options to add; see {@link #addTo}
 * @param notes what the choices imply, a line each
 * @param warnings where the run is not known to be safe, each with its remedy
 */
public record Recommendation(OptionValues chosen, List<String> notes, List<String> warnings) {
  /** Returns whether a run leaves its defence or its rate open. */
  public static boolean isNeeded(OptionValues options) {
    return DefenceSpec.isLeftOpen(options) || ServerRate.isLeftOpen(options);
  }

  /** Fits the recommendation to a new run. Reads its data. */
  public static Recommendation of(PluginRegistry registry, OptionValues options) {
    RunConfig config = RunConfig.of(RunOptions.anew(options));
    return of(registry, config, () -> readQuietly(registry, config));
  }

  /**
   * Fits it to a run. One that resumes keeps its stored defence.
   *
   * @param experiment the run's, asked for at most once
   * @throws UserException if nothing can be recommended, with the remedy
   */
  public static Recommendation of(
      PluginRegistry registry, RunConfig config, Supplier<Experiment> experiment) {
    Choices run = new Choices(registry, config, RunKind.FULL_FORM, experiment);
    boolean onlyRate = !DefenceSpec.isLeftOpen(run.given) && ServerRate.isLeftOpen(run.given);
    return onlyRate ? ofRate(run) : of(run);
  }

  private static Recommendation ofRate(Choices run) {
    Optional<SavedRun> saved =
        run.config.resumed().filter(stored -> latestStep(run, stored.folder()).isPresent());
    if (saved.isEmpty()) {
      NamedRuleRate.make(run);
    } else {
      // A stored run that names no rate has the default of its schedule
      Flags.LEARNING_RATE
          .find(saved.get().options())
          .ifPresent(rate -> run.choose(Flags.LEARNING_RATE, rate));
    }
    return new Recommendation(run.chosen(), List.copyOf(run.notes), List.copyOf(run.warnings));
  }

  /** Fits it to a run of a kind, and reads the data only if a choice depends on them. */
  public static Recommendation of(PluginRegistry registry, RunConfig config, RunKind kind) {
    return of(new Choices(registry, config, kind, () -> readQuietly(registry, config)));
  }

  /** Refuses a run for which the options alone rule out a recommendation. Reads no data. */
  public static void check(PluginRegistry registry, RunConfig config) {
    Choices run =
        new Choices(registry, config, RunKind.FULL_FORM, () -> readQuietly(registry, config));
    if (config.isServed() && !resume(run)) {
      ChainChoice.check(run);
    }
  }

  /** Returns the step at which a run ends, or 0 for none. Reads its data if it counts epochs. */
  public static long lastStep(PluginRegistry registry, RunConfig config, long firstStep) {
    return new Choices(registry, config, RunKind.FULL_FORM, () -> readQuietly(registry, config))
        .lastStep(firstStep);
  }

  private static Recommendation of(Choices open) {
    Choices run = resume(open) ? open : SourceBalance.settle(choose(open), Recommendation::choose);
    // One NaN would cost a whole proposal, whereas a lost sign abstains
    if (HostFlags.UDP.isGiven(run.given) && !run.codec().packsSigns()) {
      run.choose(HostFlags.UDP_FILL, "zero");
    }
    return new Recommendation(run.chosen(), List.copyOf(run.notes), List.copyOf(run.warnings));
  }

  private static Choices choose(Choices run) {
    if (run.config.isServed()) {
      ChainChoice.make(run);
    }
    ClassChoice.make(run);
    new RateChoice(run).make();
    return run;
  }

  /**
   * Returns the part of the defence that depends on the task of a table in shards. The run itself
   * gets the rest from {@link #of}.
   *
   * @param given the user's options
   * @param task the options that were chosen for the task
   * @param largeBatches whether the task has traded steps for large batches
   */
  public static OptionValues forShardedTask(
      OptionValues given, OptionValues task, Dataset train, boolean largeBatches) {
    if (Flags.AGGREGATOR.isGiven(given)) {
      return OptionValues.none();
    }
    OptionValues chosen = rateEndingAtZero(given, task);
    // Rows that are dealt by their hash have one mix of classes, and balancing would read a large
    // batch row by row.
    boolean dealtByHash = PackedSources.of(train).isEmpty();
    return largeBatches && dealtByHash && train.shape().isClassification()
        ? chosen.with(Flags.CLASS_WEIGHTS.name(), "none")
        : chosen;
  }

  /** Reads a run's data. */
  public static Experiment read(PluginRegistry registry, RunConfig config) {
    return Flags.EXPERIMENT.blamedFor(
        () -> Experiment.create(registry, config.experiment(), config.numerics().seed()));
  }

  /** The same without the reader's remarks, for data that are read twice. */
  public static Experiment readQuietly(PluginRegistry registry, RunConfig config) {
    return Quietly.get(() -> read(registry, config));
  }

  /** Takes the defence of the run in the folder; false if there is none to resume. */
  private static boolean resume(Choices run) {
    Optional<SavedRun> saved =
        run.config
            .resumed()
            .filter(stored -> Flags.AGGREGATOR.isGiven(stored.options()) == run.config.isServed());
    Optional<Long> step = saved.flatMap(stored -> latestStep(run, stored.folder()));
    if (step.isEmpty()) {
      return false;
    }
    OptionValues earlier = RetiredStage.replacedIn(saved.get().options(), saved.get());
    run.choose(new DefenceSpec(new RetiredForms(run.registry).removedFrom(earlier)));
    if (earlier.all(Flags.AGGREGATOR.name()).equals(List.of(ChainChoice.ANCHORED))) {
      // A run that named this rule has kept any winsorize before it
      run.restate(Flags.PRE_AGGREGATORS, earlier);
    }
    run.notes.add("these options are those of the stored run");
    if (run.isOpen(Flags.LEARNING_RATE) || run.givenPeak().isPresent()) {
      Flags.LEARNING_RATE
          .find(saved.orElseThrow().options())
          .flatMap(FallingRate::of)
          .map(rate -> run.givenPeak().map(rate::withPeak).orElse(rate))
          .ifPresent(rate ->
              run.schedule(
                  HostFlags.DELIVER_TO.isGiven(run.given)
                      ? rate
                      : rate.extendedTo(run.lastStep(step.get()))));
    }
    return true;
  }

  private static Optional<Long> latestStep(Choices run, Path folder) {
    try {
      return new CheckpointStore(folder, 1, run.config.numerics().workerThreads())
          .steps().stream().max(Long::compare);
    } catch (IOException e) {
      throw UserException.option(
              HostFlags.CHECKPOINT_DIR.name(), folder, "cannot be read: " + Reason.of(e))
          .because(e);
    }
  }

  /** Returns a run's options with the chosen ones, and without those that these replace. */
  public OptionValues addTo(OptionValues options) {
    return ChainChoice.combine(options, chosen);
  }

  /** The run with the chosen options. */
  public RunConfig applyTo(RunConfig config) {
    RunConfig complete = RunConfig.of(addTo(config.options()));
    complete = config.outputs().isNew() ? complete : complete.writing(config.outputs());
    return config.epochs().total() ? complete.withEpochsInAll() : complete;
  }

  /** What a program prints: the options, ready to paste, and then the notes. */
  public List<String> lines() {
    if (chosen.given().isEmpty()) {
      // An ensemble names no rule, so its completed options come here again
      return List.of();
    }
    return Stream.concat(
            Stream.of("chosen: " + ShellWords.join(chosen.words())), noteLines().stream())
        .toList();
  }

  /** Returns the notes as a program prints them. */
  public List<String> noteLines() {
    return notes.stream().map(line -> "note: " + line).toList();
  }

  /** Lets the task's rate fall to zero, if the user has given a number of steps. */
  private static OptionValues rateEndingAtZero(OptionValues given, OptionValues task) {
    long steps = Flags.givenSteps(given);
    return Flags.LEARNING_RATE
        .find(task)
        .flatMap(rate -> TaskSchedule.endingAt(rate, steps))
        .map(rate -> OptionValues.none().with(Flags.LEARNING_RATE.name(), rate.spec()))
        .orElse(OptionValues.none());
  }
}
