package dev.garrison.runner.training;

import dev.garrison.results.records.MeasuredSteps;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.results.records.ProposalStatsFile;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.StepReport;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.parts.MeasuringTrainer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Has a trainer measure its proposals, and keeps the file of their statistics up to date. */
final class ProposalStatsRecorder {
  /** As often as a live page asks. */
  private static final long LEAST_PAUSE = Duration.ofSeconds(3).toNanos();

  /**
   * The file of thousands of workers is written less often, so that this takes little of the time.
   */
  private static final int PAUSE_PER_WRITING = 200;

  private final MeasuringTrainer trainer;
  private final ProposalStatsFile file;
  private final MeasuredSteps steps;
  private final boolean sites;
  private final Background background;
  private long written = System.nanoTime();
  private volatile long pause = LEAST_PAUSE;

  private ProposalStatsRecorder(RunConfig config, Trainer trainer, Path dir, Background background)
      throws IOException {
    this.trainer = (MeasuringTrainer) trainer;
    this.background = background;
    this.file = new ProposalStatsFile(dir, trainer.step());
    int rows = Participation.of(config).at(0).map(Set::size).orElse(config.population().workers());
    this.steps =
        new MeasuredSteps(config.numerics().seed(), (long) rows * trainer.parameters().dimension());
    this.sites = config.sites().isPresent();
    if (sites) {
      // Seats may have changed hands since the last row began
      file.endRows();
    }
    file.write();
  }

  /** Empty if the run has no folder, or its trainer measures nothing. */
  static Optional<ProposalStatsRecorder> of(
      RunConfig config, Trainer trainer, Background background) throws IOException {
    Optional<Path> dir = config.outputs().runDir();
    return dir.isPresent() && trainer instanceof MeasuringTrainer
        ? Optional.of(new ProposalStatsRecorder(config, trainer, dir.get(), background))
        : Optional.empty();
  }

  /** Notes a step from before the run was resumed. */
  void resume(StepMetrics row) {
    steps.next(row.step(), row.skipped() ? 0 : row.gradientNorm());
  }

  /** Records a step while its proposals exist. Only the training loop calls this. */
  void step(StepReport report) {
    Set<Integer> vacated = trainer.takeVacatedSeats();
    vacated.forEach(file::endRow);
    // Sites know the seed, and could behave at the steps drawn
    if (sites || steps.next(report.step(), report.skipped() ? 0 : report.gradientNorm())) {
      for (ProposalStats proposal : trainer.measure(report)) {
        // The proposal of a seat that has just been vacated may be either holder's
        if (!vacated.contains(proposal.worker())) {
          file.add(proposal);
        }
      }
    }
    if (System.nanoTime() - written >= pause) {
      written = System.nanoTime();
      background.submit(this::write);
    }
  }

  /** Writes the file. Any thread. */
  void write() throws IOException {
    long start = System.nanoTime();
    file.write();
    pause = Math.max(LEAST_PAUSE, PAUSE_PER_WRITING * (System.nanoTime() - start));
  }
}
