package dev.garrison.runner.training;

import dev.garrison.core.state.State;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.calibration.BiasShift;
import dev.garrison.runner.trainers.StepPhase;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.weights.StoredShift;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps a recent state from between two steps, in case the run fails in the middle of one. Workers,
 * rule or attack are then half a step ahead, so the run must save the kept state to resume bit for
 * bit. One thread.
 */
final class LatestState implements AutoCloseable {
  /** Keeping states takes at most one part in this many of the run's time. */
  private static final long SHARE = 200;

  private final Trainer trainer;
  private final ModelSelection selection;
  private final boolean saving;
  private final Supplier<BiasShift> shift;
  private final long least;

  /** Null while there is nothing beside the vectors: they are then the whole state. */
  private Moment kept;

  private long next = System.nanoTime();

  /**
   * @param saving whether the run saves checkpoints; if not, only the model's vectors matter
   */
  LatestState(
      Trainer trainer, ModelSelection selection, boolean saving, Supplier<BiasShift> shift) {
    this.shift = shift;
    this.selection = selection;
    this.trainer = trainer;
    this.saving = saving;
    this.least = trainer.stateEvery().toNanos();
  }

  /**
   * The current state, between two steps.
   *
   * @return closed by the caller
   */
  Moment take() {
    State beside = State.fromArrays(trainer.state());
    Moment now = take(beside);
    if (changesDuringSteps(beside)) {
      keep(now.retain());
    }
    return now;
  }

  private Moment take(State beside) {
    return new Moment(
        trainer.step(),
        trainer.snapshot(),
        StoredShift.addTo(selection.addTo(beside), shift.get()));
  }

  /** Keeps the state after a step, if there is any beside the vectors and the time has come. */
  void step() {
    if (!saving || System.nanoTime() - next < 0) {
      return;
    }
    long start = System.nanoTime();
    State beside = State.fromArrays(trainer.state());
    long values = 0;
    if (changesDuringSteps(beside)) {
      keep(take(beside));
      values = values(kept);
    }
    // A part that handed out an array allocates a new one: about a nanosecond per value.
    long cost = System.nanoTime() - start + values;
    next = System.nanoTime() + Math.max(least, SHARE * cost);
  }

  /** Who has which seat is valid at any time, and not worth a copy of the model. */
  private static boolean changesDuringSteps(State beside) {
    return !beside.names().stream().allMatch(name -> name.startsWith("workers/seats/"));
  }

  private static long values(Moment moment) {
    long slots = moment.vectors().slots().values().stream().mapToLong(Parameters::dimension).sum();
    long beside =
        moment.beside().vectors().values().stream().mapToLong(array -> array.length).sum();
    return moment.model().dimension() + slots + beside;
  }

  private void keep(Moment moment) {
    close();
    kept = moment;
  }

  /**
   * The state to save when training has ended, for whatever reason.
   *
   * @return closed by the caller; empty if no consistent state is left
   */
  Optional<Moment> last() {
    boolean between = trainer.phase() == StepPhase.BETWEEN_STEPS;
    if (!between && kept != null) {
      return Optional.of(kept.retain());
    }
    State beside = saving ? State.fromArrays(trainer.state()) : new State();
    // A part may have gained its first state in the step that failed.
    boolean whole =
        between || (trainer.phase() == StepPhase.COLLECTING && !changesDuringSteps(beside));
    return whole ? Optional.of(take(beside)) : Optional.empty();
  }

  @Override
  public void close() {
    if (kept != null) {
      kept.close();
      kept = null;
    }
  }
}
