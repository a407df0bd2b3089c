package dev.garrison.runner.training;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Closer;
import dev.garrison.aggregators.Ledger;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.Evaluation;
import dev.garrison.results.records.ChecksumChain;
import dev.garrison.results.records.DisagreementsFile;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.results.records.SummaryFile;
import dev.garrison.results.scores.LossTrend;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.records.WorkerSums;
import dev.garrison.runner.records.WorkerTotals;
import dev.garrison.runner.records.WorkersFile;
import dev.garrison.runner.trainers.PhaseTimes;
import dev.garrison.runner.trainers.StepReport;
import dev.garrison.runner.trainers.Trainer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Writes a run's files other than checkpoints: metrics of every step, evaluations, summaries. The
 * training loop calls this; a background thread writes, so that a slow disk never delays training.
 * If the run resumes from a checkpoint, the files are first cut back to its step.
 */
final class RunRecorder implements AutoCloseable {
  static final String METRICS = "metrics.csv";
  private static final String DISAGREEMENTS = "disagreements.csv";
  private static final String WORKERS = "workers.csv";
  private static final long WORKERS_EVERY = Duration.ofSeconds(1).toNanos();

  private final RunConfig config;
  private final long firstStep;
  private final boolean restored;
  private final Trainer trainer;
  private final AttackTracker attack;
  private final Optional<Rejections> rejections;
  private final LossTrend trend;
  private final ChecksumChain checksums = new ChecksumChain();
  private final Background background = new Background("records");
  private final Trigger summaryTrigger;
  private final Optional<MetricsFile> metrics;
  private final Optional<DisagreementsFile> disagreements;
  private final Optional<EvaluationFile> evaluations;
  private final Optional<SummaryFile> summaries;
  private final WorkerSums workers;
  private final Optional<ProposalStatsRecorder> stats;
  private final NotesRecorder notes;
  private long workersWritten = System.nanoTime();
  private long evaluated = -1;

  /**
   * Opens the files and creates missing folders.
   *
   * @param config with the run's actual outputs
   */
  RunRecorder(RunConfig config, PreparedRun run) {
    this.trend = run.verdict.trend();
    this.attack = run.attack;
    // Other runs may be resumed, and have their exclusions in metrics.csv
    this.rejections = run.curvesDir.map(_ -> run.rejections);
    this.config = config;
    this.trainer = run.trainer;
    this.firstStep = trainer.step();
    this.restored = run.restored;
    this.summaryTrigger = new Trigger(config.summary(), firstStep);
    this.workers = new WorkerSums(config.population().workers(), draws(config, trainer));
    try {
      stats = ProposalStatsRecorder.of(config, trainer, background);
      metrics = metrics();
      notes =
          new NotesRecorder(
              run.parts, config.outputs().runDir().or(() -> run.curvesDir), firstStep, background);
      disagreements = disagreements();
      summaries = summaries();
      evaluations = evaluations(run.curvesDir);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    writeWorkers();
  }

  /** Tells which workers take part in each step; empty if all do. */
  private static Optional<LongFunction<Set<Integer>>> draws(RunConfig config, Trainer trainer) {
    Optional<Set<Integer>> heard = trainer.heardWorkers();
    if (heard.isPresent()) {
      return Optional.of(step -> heard.get());
    }
    Participation participation = Participation.of(config);
    return participation.at(0).map(drawn -> step -> participation.at(step).orElseThrow());
  }

  /**
   * The last step that stays in the files, -1 for none. The run makes later steps again, or they
   * belong to a run that ended before it saved.
   */
  private long stepsKept() {
    return restored ? firstStep : -1;
  }

  private Optional<MetricsFile> metrics() throws IOException {
    if (config.outputs().runDir().isEmpty()) {
      return Optional.empty();
    }
    Path path = config.outputs().runDir().get().resolve(METRICS);
    MetricsFile file = new MetricsFile(path, firstStep);
    MetricsFile.read(
        path,
        row -> {
          workers.add(row);
          attack.step(row);
          trend.step(row.meanHonestLoss());
          checksums.resume(row.checksum());
          stats.ifPresent(recorder -> recorder.resume(row));
        });
    return Optional.of(file);
  }

  private Optional<DisagreementsFile> disagreements() throws IOException {
    Optional<Path> dir = config.outputs().runDir();
    return dir.isEmpty()
        ? Optional.empty()
        : Optional.of(new DisagreementsFile(dir.get().resolve(DISAGREEMENTS), firstStep));
  }

  private Optional<EvaluationFile> evaluations(Optional<Path> curvesDir) throws IOException {
    Optional<Path> path =
        config.outputs().evaluationFile().or(() -> curvesDir.map(dir -> dir.resolve("eval")));
    if (path.isEmpty() || !config.evaluation().isEnabled()) {
      return Optional.empty();
    }
    boolean isInRuns = config.outputs().runDir().filter(path.get()::startsWith).isPresent();
    if (restored || isInRuns) {
      EvaluationFile.cutBack(path.get(), stepsKept());
      List<EvaluationLine> lines = EvaluationFile.read(path.get());
      lines.forEach(line -> {
        evaluated = line.step();
        line.evaluation().ifPresent(scores -> trend.evaluated(scores.loss()));
        attack.evaluated(line.step(), line.metrics());
      });
      if (!lines.isEmpty()) {
        // The process may have been killed between this line and its summary
        EvaluationLine last = lines.get(lines.size() - 1);
        summaries.ifPresent(file -> summarize(file, last.step(), SummaryScalars.of(last)));
      }
    }
    return Optional.of(new EvaluationFile(path.get()));
  }

  /**
   * Whether the run ended after it saved the checkpoint it now resumes from, but before the
   * evaluation due at the same step.
   */
  boolean owesEvaluation() {
    return restored && evaluated < firstStep && config.evaluation().isAlwaysAt(firstStep);
  }

  private Optional<SummaryFile> summaries() throws IOException {
    Optional<Path> folder = config.outputs().summaryDir();
    if (folder.isEmpty() || !config.summary().isEnabled()) {
      return Optional.empty();
    }
    return Optional.of(new SummaryFile(folder.get(), config.outputs().runDir(), stepsKept()));
  }

  /**
   * Records one step.
   *
   * @param details the trainer's further values for a summary; called only now
   * @param last whether this is the run's last step
   */
  void step(StepReport report, Supplier<Map<String, Float>> details, boolean last) {
    background.check();
    StepMetrics row = row(report);
    trend.step(row.meanHonestLoss());
    attack.step(row);
    workers.add(row);
    metrics.ifPresent(file -> background.submitSoon(() -> file.append(row)));
    stats.ifPresent(recorder -> recorder.step(report));
    notes.step(report);
    if (rejections.isPresent() && !report.skipped() && trainer.tracesExclusions()) {
      boolean isAttacked = attack.actsAt(report.step() - 1);
      trainer.proposals().ifPresent(rows -> rejections.get().add(rows, isAttacked));
    }
    if (!report.disagreements().isEmpty()) {
      disagreements.ifPresent(
          file -> background.submitSoon(() -> file.append(report.step(), report.disagreements())));
    }
    if (System.nanoTime() - workersWritten >= WORKERS_EVERY) {
      writeWorkers();
    }
    boolean due = report.step() == 1 || last || summaryTrigger.isDue(report.step());
    if (summaries.isPresent() && due) {
      // Computed here, since the rows exist only until the next step
      Map<String, Float> values = SummaryScalars.of(report, details.get());
      background.submitSoon(() -> summarize(summaries.get(), report.step(), values));
      summaryTrigger.done(report.step());
    }
  }

  /**
   * Records an evaluation, unless the run recorded one of that step before it was resumed. Called
   * by the evaluation thread; returns when it is in the files.
   */
  void evaluation(long step, Evaluation evaluation, Map<String, Double> further) {
    attack.evaluated(step, further);
    if (step <= evaluated) {
      return;
    }
    evaluated = step;
    trend.evaluated(evaluation.loss());
    EvaluationLine line = EvaluationLine.of(now(), step, evaluation).with(further);
    evaluations.ifPresent(file -> UncheckedIo.run(() -> file.append(line)));
    summaries.ifPresent(file -> summarize(file, step, SummaryScalars.of(line)));
  }

  /** The totals of every worker's proposals since the run's first step. */
  ImmutableList<WorkerTotals> workers() {
    return workers.totals(trainer.counts(), config.arrivals().isPresent());
  }

  /** See {@link WorkerSums#missedBetween}. */
  long missedBetween(int worker, long from, long until) {
    return workers.missedBetween(worker, from, until);
  }

  /** Waits until all steps so far are in the files, for at most {@code most}. Any thread. */
  void settle(Duration most) {
    background.settle(stats.isPresent() ? stats.get()::write : () -> {}, most);
  }

  private void writeWorkers() {
    workersWritten = System.nanoTime();
    Optional<Path> dir = config.outputs().runDir();
    if (dir.isPresent()) {
      ImmutableList<WorkerTotals> totals = workers();
      List<Ledger.Standing> standings =
          trainer
              .ledger()
              .map(ledger -> totals.stream().map(one -> ledger.standing(one.worker())).toList())
              .orElse(List.of());
      background.submit(() -> WorkersFile.write(dir.get().resolve(WORKERS), totals, standings));
    }
  }

  private static void summarize(SummaryFile file, long step, Map<String, Float> values) {
    UncheckedIo.run(() -> file.scalarsIfAbsent(step, values));
  }

  private StepMetrics row(StepReport report) {
    PhaseTimes times = report.times();
    return new StepMetrics(
        report.step(),
        now(),
        report.loss(),
        report.learningRate(),
        report.gradientNorm(),
        PhaseTimes.ms(times.compute() + times.waiting()),
        PhaseTimes.ms(times.attack()),
        report.defenceRuns(),
        PhaseTimes.ms(times.aggregate()),
        PhaseTimes.ms(times.apply()),
        report.proposals(),
        report.attendance().excluded(),
        report.attendance().missing(),
        report.attendance().late(),
        report.attendance().malformed(),
        report.skipped(),
        report.traffic().sent(),
        report.traffic().received(),
        metrics.isPresent() ? checksums.next(trainer.parameters(), trainer.space()) : "");
  }

  private static double now() {
    return System.currentTimeMillis() / 1e3;
  }

  /** Writes the remaining data, and closes the files. */
  @Override
  public void close() throws IOException {
    try (Closer files = Closer.create()) {
      metrics.ifPresent(file -> files.register(file::close));
      disagreements.ifPresent(file -> files.register(file::close));
      evaluations.ifPresent(file -> files.register(file::close));
      summaries.ifPresent(file -> files.register(file::close));
      stats.ifPresent(recorder -> files.register(recorder::write));
      files.register(notes);
      files.register(background::close);
      writeWorkers();
    }
  }
}
