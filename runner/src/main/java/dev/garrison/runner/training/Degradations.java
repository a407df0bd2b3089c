package dev.garrison.runner.training;

import dev.garrison.core.Reason;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.defence.SkippedSteps;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.notes.Degradation.Kind;
import dev.garrison.runner.stored.Identity;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.parts.DatagramLoss;
import dev.garrison.runner.trainers.parts.Degradable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Consumer;

/** Decides whether a run did its work. */
final class Degradations {
  private Degradations() {}

  /**
   * Judges a run that has ended in order, and has closed its records.
   *
   * @param made steps of this command
   * @param skipped those of them without an update
   * @param stopped whether it has no length, and was asked to end
   */
  static Optional<Degradation> of(
      RunConfig config, PreparedRun run, long made, long skipped, boolean stopped) {
    Trainer trainer = run.trainer;
    if (stopped && made == 0 && (trainer.step() == 0 || config.peers().isPresent())) {
      return Optional.of(
          new Degradation(
              Kind.NEVER_STARTED,
              "it was stopped before it made a step; "
                  + (config.peers().isPresent()
                      ? "start it while its neighbours are running"
                      : "give the command again")));
    }
    return (trainer instanceof Degradable own ? own.degradation() : Optional.<Degradation>empty())
        .or(() ->
            SkippedSteps.judge(
                run.identity,
                skipped,
                made,
                DatagramLoss.behindSkips(config, trainer.counts(), skipped)))
        .or(() ->
            config
                .outputs()
                .runDir()
                .filter(dir -> made < trainer.step())
                .flatMap(dir -> ofRecords(run.identity, dir, trainer.step())));
  }

  /** Describes a run that was stopped before its last step. */
  static Degradation stopped(long step, long last) {
    return new Degradation(Kind.STOPPED, "stopped at %d of %d".formatted(step, last));
  }

  /** Describes the failure that ended a run. */
  static Degradation of(Throwable failure) {
    return new Degradation(
        failure instanceof DivergedException ? Kind.DIVERGED : Kind.FAILED,
        Reason.of(failure).lines().findFirst().orElse(""));
  }

  /** Judges a run that had all its steps before this command, also one of an earlier release. */
  static Optional<Degradation> stored(Identity identity, Path dir, long step) {
    return SavedRun.findIntact(dir)
        // A longer run may have ended badly after this checkpoint, or for reasons outside its model
        .filter(run ->
            run.get(json -> json.has("last-step") && json.get("last-step").getAsLong() == step))
        .flatMap(Degradation::of)
        .filter(found -> found.kind() != Kind.FAILED && found.kind() != Kind.NEVER_STARTED)
        .filter(found -> found.kind() != Kind.STOPPED)
        // This command's own limit decides that
        .filter(found -> found.kind() != Kind.UNUSED_ROWS)
        .or(() -> ofRecords(identity, dir, step));
  }

  private static Optional<Degradation> ofRecords(Identity identity, Path dir, long step) {
    Path file = dir.resolve(RunRecorder.METRICS);
    LongSummaryStatistics skips = new LongSummaryStatistics();
    if (Files.exists(file)) {
      Consumer<StepMetrics> count =
          row -> skips.accept(row.skipped() && row.step() <= step ? 1 : 0);
      UncheckedIo.run(() -> MetricsFile.read(file, count));
    }
    return SkippedSteps.judge(identity, skips.getSum(), step);
  }
}
