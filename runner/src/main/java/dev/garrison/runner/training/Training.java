package dev.garrison.runner.training;

import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableMap;
import dev.garrison.aggregators.kernels.Helpers;
import dev.garrison.core.PluginBlame;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Internal;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ModelFailure;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.runner.config.OptionChecks;
import dev.garrison.runner.config.Outputs;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.config.SitesConfig;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * One run from its configuration to its result line. {@link #prepare} finds every mistake in the
 * configuration and writes nothing; {@link #run} trains. One thread.
 */
public final class Training implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();

  /** How long to wait for further nodes once there are enough to begin. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final PreparedRun run;
  private final int terminalWidth;
  private final Conclusion conclusion;
  private Optional<RunSession> finished = Optional.empty();
  private Optional<Ending> ending = Optional.empty();

  private Training(PreparedRun run, int terminalWidth) {
    this.run = run;
    this.terminalWidth = terminalWidth;
    this.conclusion = new Conclusion(run);
  }

  /**
   * Trains once, from a Java program. Blocks until the run is over.
   *
   * @return the result; the files are in {@link RunResult#dir}
   * @throws UserException if the configuration is invalid
   * @throws java.util.concurrent.CancellationException if the thread is interrupted. The run first
   *     finishes its step and saves a checkpoint, and the thread stays interrupted.
   * @throws dev.garrison.runner.trainers.DivergedException if the model diverges
   */
  public static RunResult run(RunConfig config) {
    return new EmbeddedRun(config).call(Training::run);
  }

  /** Like {@link #run(RunConfig)}, and keeps the model. The caller closes the result. */
  public static TrainedRun fit(RunConfig config) {
    return new EmbeddedRun(config).fit();
  }

  /** Like {@link #fit(RunConfig)}, and reports to an observer instead of the console. */
  public static TrainedRun fit(RunConfig config, RunObserver observer) {
    return new EmbeddedRun(config).observedBy(observer).fit();
  }

  /** Like {@link #fit(RunConfig)}, for a builder that may hold the program's own data and model. */
  public static TrainedRun fit(RunConfigBuilder settings) {
    return new EmbeddedRun(settings).fit();
  }

  /** Like {@link #fit(RunConfigBuilder)}, and reports to an observer instead of the console. */
  public static TrainedRun fit(RunConfigBuilder settings, RunObserver observer) {
    return new EmbeddedRun(settings).observedBy(observer).fit();
  }

  /**
   * Trains on an object, in this process, and keeps the model. The caller closes the result.
   *
   * @param config names no experiment, model, batch size, partition or cluster
   */
  public static TrainedRun fit(RunConfig config, Experiment experiment) {
    return new EmbeddedRun(config, experiment).fit();
  }

  /**
   * Like {@link #fit(RunConfig, Experiment)}, and reports to an observer instead of the console.
   */
  public static TrainedRun fit(RunConfig config, Experiment experiment, RunObserver observer) {
    return new EmbeddedRun(config, experiment).observedBy(observer).fit();
  }

  /** Has a run without a folder still write its evaluations and its plugins' notes, to this one. */
  @Internal
  public void recordCurvesIn(Path dir) {
    run.curvesDir = Optional.of(dir);
  }

  TrainedRun fit() {
    RunResult result = run();
    try (ResultModel chosen = run.resultModel()) {
      return new TrainedRun(
          result, outcome(), run.parts, chosen.model(), run.correction.note().isPresent());
    }
  }

  /**
   * Builds everything and restores the latest checkpoint, if there is one. If the run is to end
   * with standard input, starts to watch it early, since building may take long.
   *
   * @param registry closed by the caller, after this
   * @param stop asks the run to end
   * @param terminalWidth columns of the terminal on standard error; 0 if it is not a terminal
   * @throws UserException if the configuration is invalid
   */
  public static Training prepare(
      PluginRegistry registry, RunConfig asked, StopSignal stop, int terminalWidth) {
    PartsFactory factory = new PartsFactory(registry, asked, Optional.empty()).watchingInput();
    Training training = prepare(factory.parts(stop), terminalWidth, Optional.empty());
    factory.announceChoices();
    training.logWarnings();
    return training;
  }

  void logWarnings() {
    run.trainer.warnings().forEach(LOG::warn);
    warnings().forEach(LOG::warn);
    run.trainer.silenceRisk().ifPresent(LOG::info);
    RunPlugins.noteOptions(run.parts.registry(), run.parts.config());
  }

  /**
   * Like {@link #prepare}, for a program that observes the run and gives its own warnings about
   * options.
   *
   * @param observer also shows the progress
   */
  public static Training observed(
      PluginRegistry registry, RunConfig asked, StopSignal stop, RunObserver observer) {
    return prepare(
        new PartsFactory(registry, asked, Optional.empty()).parts(stop), 0, Optional.of(observer));
  }

  static Training prepare(TrainerParts parts, int terminalWidth, Optional<RunObserver> observer) {
    RunFolder folder = new RunFolder(parts.config().outputs());
    Optional<Trainer> trainer = Optional.empty();
    try {
      OptionChecks.refuseReplacing(parts.config());
      parts.transport().reportTo(parts.notes());
      trainer = Optional.of(RunPlugins.trainer(parts));
      return new Training(new PreparedRun(observer, parts, trainer.get(), folder), terminalWidth);
    } catch (RuntimeException e) {
      folder.close();
      trainer.ifPresent(Trainer::close);
      parts.close();
      throw e;
    }
  }

  /**
   * Trains until the last step, a signal or a failure, then saves, evaluates and exports, in this
   * order.
   *
   * @return the result
   * @throws dev.garrison.runner.trainers.DivergedException if the model diverges
   * @throws RuntimeException any other failure that ended the run, see {@link #ending}; or an error
   */
  public RunResult run() {
    CompletedRun completed = new CompletedRun(run);
    if (run.span.isDone() && !completed.wasKilledAtItsEnd()) {
      try (ResultModel chosen = run.resultModel()) {
        return completed.result(chosen, conclusion);
      }
    }
    run.parts.transport().begin(run.firstStep);
    Supplier<Outputs> opened = Suppliers.memoize(this::openFolder);
    Optional<String> failure = Optional.empty();
    try {
      run.parts.transport().beforeWaiting(() -> opened.get().runDir());
      run.trainer.awaitReady(patience());
      run.correctToSites();
      return train(opened.get());
    } catch (RuntimeException | Error e) {
      failure = Optional.of(PluginBlame.reason(e, run.parts.registry()));
      throw e;
    } finally {
      run.parts.transport().ended(failure);
    }
  }

  /** How long a run that has enough workers waits for the rest. Owners get a step's time. */
  private Duration patience() {
    boolean mayBeginWithFewer = run.config.sites().flatMap(SitesConfig::minSites).isPresent();
    return run.config.hasRemoteOwners() && !mayBeginWithFewer
        ? Comparators.max(PATIENCE, run.config.behaviour().stepWait().timeout().now())
        : PATIENCE;
  }

  private Outputs openFolder() {
    Outputs outputs = run.folder.open();
    if (run.config.sites().isPresent()) {
      outputs.runDir().ifPresent(RunFolder::makePrivate);
    }
    return outputs;
  }

  private RunResult train(Outputs outputs) {
    if (run.config.behaviour().endWithInput()) {
      // A client on another machine needs the path to resume the run if this machine fails
      outputs.runDir().ifPresent(dir -> LOG.info("the run's folder is {}", dir.toAbsolutePath()));
    }
    RunSession session =
        new RunSession(run, outputs, run.begin(outputs), progress(run.span.lastStep()), conclusion);
    // The training loop runs in the rule's thread pool: waking another thread at every step would
    // cost more than aggregating a small model.
    ForkJoinPool threads = new ForkJoinPool(run.config.numerics().aggregationThreads());
    try {
      threads.invoke(
          ForkJoinTask.adapt(() -> {
            Helpers.startTogether();
            session.run();
          }));
    } finally {
      threads.shutdown();
    }
    outputs.runDir().ifPresent(run::recordLaterFallbacks);
    Optional<Throwable> failure = session.failure().map(ModelFailure::explain);
    if (failure.isPresent()) {
      ending = Optional.of(session.ending(PluginBlame.reason(failure.get(), run.parts.registry())));
      Throwables.throwIfUnchecked(failure.get());
      throw new IllegalStateException(failure.get());
    }
    finished = Optional.of(session);
    return session.result();
  }

  /**
   * What the run concluded, also if {@link #run} threw a failure after training had begun.
   *
   * @throws IllegalStateException if it has not concluded
   */
  public RunOutcome outcome() {
    return conclusion
        .outcome()
        .orElseThrow(() -> new IllegalStateException("the run has not concluded"));
  }

  /** What a program prints for the result that {@link #run} returned. */
  @Internal
  public String report(RunResult result) {
    return result.report(scores(result), outcome());
  }

  /**
   * The same, with the last step as {@code best-step} if none was chosen. A script cannot know
   * whether the short form will keep the best model.
   */
  @Internal
  public String reportWithBestStep(RunResult result) {
    Map<String, Double> scores = new LinkedHashMap<>(scores(result));
    scores.putIfAbsent(EvaluationLine.BEST_STEP, (double) result.step());
    return result.report(scores, outcome());
  }

  /**
   * All scores of the result that {@link #run} returned, named as in {@code eval}: also those on
   * held-out examples, the success of a targeted attack, and a private run's {@code epsilon}.
   */
  public ImmutableMap<String, Double> scores(RunResult result) {
    return conclusion.scores(result);
  }

  /** The scores and the verdict of the result that {@link #run} returned. */
  @Internal
  public Scorecard scorecard() {
    return run.verdict.card();
  }

  /** How the settings are likely to harm the model on these data, a line each. */
  public List<String> warnings() {
    return run.verdict.warnings();
  }

  /** The best value of each score but the test accuracy, over the evaluations just made. */
  public ImmutableMap<String, Double> bestScores() {
    return run.further.best();
  }

  /** Why the attack of the steps just made may have been weaker than its name suggests. */
  public List<String> attackRemarks() {
    return finished.map(RunSession::attackRemarks).orElse(List.of());
  }

  /** Returns the slips that were found in the user's rules and attacks, a line each. */
  @Internal
  public List<String> pluginWarnings() {
    return run.parts.checks().warnings();
  }

  /** The model of the result that {@link #run} returned. The caller closes it before this. */
  @Internal
  public ProbedModel probedModel() {
    return new ProbedModel(run);
  }

  /** Returns the run's data and model. */
  @Internal
  public Experiment experiment() {
    return run.parts.experiment();
  }

  /** The step at which the run is to end. */
  @Internal
  public long lastStep() {
    return run.span.lastStep();
  }

  /** After {@link #recordCurvesIn}, the shares of the rows that the defence has left out. */
  @Internal
  public Map<String, Double> rejections() {
    return run.rejections.shares();
  }

  /** The mean time of the defence in the steps just made; NaN if there were none. */
  public double defenceMillis() {
    return finished.map(RunSession::defenceMillis).orElse(Double.NaN);
  }

  /**
   * For a program's exit status: {@link #run} returns a result even if it made no update.
   *
   * @throws DivergedException if the run is {@linkplain RunOutcome#degraded degraded}
   */
  public void requireProgress(RunResult result) {
    conclusion
        .outcome()
        .map(RunOutcome::degradation)
        // Without an outcome, a caller has brought the result of another training
        .orElseGet(result::degradation)
        // A server that a signal stops can resume at any time, but a peer's neighbours do not wait
        .filter(found ->
            found.kind() != Degradation.Kind.NEVER_STARTED || run.config.peers().isPresent())
        .ifPresent(found -> {
          throw new DivergedException(found.why());
        });
  }

  /**
   * Returns a program's exit status for the result that {@link #run} returned: 0, or that of the
   * signal which stopped the run before its last step.
   *
   * @throws DivergedException if the run is degraded in another way
   */
  @Internal
  public int status(RunResult result) {
    if (outcome().wasStopped()) {
      return run.parts.stop().status();
    }
    requireProgress(result);
    return 0;
  }

  /** How the run ended, if {@link #run} threw a failure after training had begun. */
  public Optional<Ending> ending() {
    return ending;
  }

  /** Says how to make the steps that a failed run lacks. Empty without a checkpoint or length. */
  @Internal
  public Optional<String> resumption() {
    return ending
        .filter(left -> left.checkpoint().isPresent() && run.span.lastStep() > 0)
        .flatMap(Ending::dir)
        .map(conclusion::resumption);
  }

  private ProgressView progress(long last) {
    if (run.observer.isPresent()) {
      return run.observer.get().progress(run.firstStep, last);
    }
    if (!run.config.behaviour().progress()) {
      return ProgressView.none();
    }
    return new ProgressLines(System.err, run.firstStep, last, terminalWidth);
  }

  @Override
  public void close() {
    run.close();
  }
}
