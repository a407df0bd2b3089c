package dev.garrison.runner.weights;

import dev.garrison.core.UserException;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;

/**
 * Finds the checkpoint with the model that a run scored. Unlike a resume, it never takes an earlier
 * one. Python's {@code keras/_stored.py} makes the same choice.
 */
final class ScoredCheckpoint {
  private ScoredCheckpoint() {}

  /**
   * Reads the last checkpoint, and warns if the run is unfinished. The caller closes it.
   *
   * @throws UserException if that is damaged or missing, or the run has no trained model
   */
  static Checkpoint read(SavedRun run, int threads) throws IOException {
    Optional<Degradation.Kind> kind = Degradation.of(run).map(Degradation::kind);
    if (kind.equals(Optional.of(Degradation.Kind.DIVERGED))) {
      throw new UserException(
          run.folder() + ": the run diverged, so it has no model; see its report, and train again");
    }
    boolean wasCutShort =
        kind.filter(k -> k == Degradation.Kind.STOPPED || k == Degradation.Kind.FAILED).isPresent();
    // A run that ends within a step saves an earlier state than that of its last step
    long scored =
        wasCutShort
            ? RunOutcome.read(run.folder()).scoredStep().orElse(0)
            : run.lastStep().orElse(0);
    Checkpoint checkpoint =
        new CheckpointStore(run.folder(), 1, threads)
            .last(scored)
            .orElseThrow(() ->
                new UserException(
                    "the run has no checkpoint; name its export, or train with checkpoints on"));
    if (wasCutShort || !run.hasEnded()) {
      if (checkpoint.step() == 0) {
        checkpoint.close();
        throw new UserException(
            run.folder()
                + ": the run is unfinished, and has saved only its initial model; wait for it, or finish it with garrison resume");
      }
      LogManager.getLogger()
          .warn(
              "{}: the run is unfinished; its latest checkpoint is of step {}",
              run.folder(),
              checkpoint.step());
    }
    return checkpoint;
  }
}
