package dev.garrison.runner.training;

import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.calibration.BiasShift;
import dev.garrison.runner.config.Cadence;
import dev.garrison.runner.transport.Evaluator;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;

/**
 * Evaluates the model in the background, with the parameters of exactly the step that the
 * evaluation is due at. If evaluations cannot keep up, the next one is postponed; training waits
 * for them only if configured to. Called by the training loop.
 */
final class Evaluations implements AutoCloseable {
  /**
   * Number of parameter vectors that may always be queued, whatever their size. Each stays in
   * memory.
   */
  static final int LEAST_ROOM = 4;

  /** Bytes of memory for queued vectors; enough for a default run with 1.5 million parameters. */
  private static final long ROOM_BYTES = 128L << 20;

  private final Evaluator evaluator;
  private final Supplier<BiasShift> shift;
  private final Trigger trigger;
  private final boolean wait;
  private final int room;
  private final Record record;
  private final Background background = new Background("evaluation");

  /** Step of the latest evaluation; negative if there is none. */
  private volatile long latestStep = -1;

  private volatile Evaluation latest;
  private volatile double bestAccuracy = Double.NaN;

  /** Receives each evaluation. */
  @FunctionalInterface
  interface Record {
    /**
     * Records an evaluation, on the evaluation thread.
     *
     * @param parameters the evaluated parameters; not closed here
     */
    void accept(long step, Parameters parameters, Evaluation evaluation);
  }

  /**
   * @param evaluator closed by the caller, after this
   * @param shift added to the trainer's parameters in {@link #start} and {@link #step}; the other
   *     methods take the run's result
   * @param wait whether the training waits for evaluations that cannot keep up
   * @param room greatest number of pending evaluations, see {@link #room}
   * @param step updates made before this run
   * @param record called with every evaluation, on the evaluation thread
   */
  Evaluations(
      Evaluator evaluator,
      Supplier<BiasShift> shift,
      Cadence cadence,
      boolean wait,
      int room,
      long step,
      Record record) {
    this.evaluator = evaluator;
    this.shift = shift;
    this.trigger = new Trigger(cadence, step);
    this.wait = wait;
    this.room = room;
    this.record = record;
  }

  /**
   * The greatest number of pending evaluations.
   *
   * @param dimension number of the model's parameters
   */
  static int room(int dimension) {
    return (int) Math.max(LEAST_ROOM, ROOM_BYTES / Float.BYTES / Math.max(1, dimension));
  }

  /** Evaluates the run's initial parameters. */
  void start(Parameters parameters) {
    if (trigger.isEnabled()) {
      submitShifted(trigger.lastStep(), parameters);
    }
  }

  /**
   * @param parameters asked only if an evaluation is due, since a trainer may have to copy them
   */
  void step(long step, Supplier<Parameters> parameters) {
    background.check();
    if (!trigger.isDue(step)) {
      return;
    }
    if (wait) {
      background.awaitFewer(room);
    }
    if (background.pending() < room) {
      submitShifted(step, parameters.get());
    }
  }

  /**
   * Waits until all evaluations submitted so far are recorded, for at most {@code most}. Any
   * thread.
   */
  void settle(Duration most) {
    background.settle(most);
  }

  /** Waits for pending evaluations and throws their failure, if any. */
  void settle() {
    background.awaitFewer(1);
    background.check();
  }

  /** Step of the latest evaluation submitted. */
  long lastStep() {
    return trigger.lastStep();
  }

  /**
   * Makes the run's last evaluation, after {@link #settle()}, and waits for it.
   *
   * @return the evaluation of the parameters, even if periodic evaluations are off
   */
  Evaluation finish(long step, Parameters parameters) {
    if (!trigger.isEnabled()) {
      return evaluateNow(step, parameters);
    }
    // This step may have been evaluated already, or its evaluation may have failed.
    if (latestStep != step) {
      submit(step, parameters);
    }
    background.close();
    return latest;
  }

  /** Evaluates in the calling thread, after {@link #settle()}, and records nothing. */
  Evaluation evaluateNow(long step, Parameters parameters) {
    note(step, evaluator.evaluate(step, parameters));
    return latest;
  }

  /** The latest evaluation, if any. */
  Optional<Evaluation> latest() {
    return Optional.ofNullable(latest);
  }

  /** The best accuracy so far; empty for a regression. */
  OptionalDouble bestAccuracy() {
    return Double.isNaN(bestAccuracy) ? OptionalDouble.empty() : OptionalDouble.of(bestAccuracy);
  }

  /**
   * Called by one thread at a time: the evaluation thread, or the training loop if evaluations are
   * off.
   */
  private void note(long step, Evaluation evaluation) {
    latest = evaluation;
    latestStep = step;
    evaluation
        .accuracy()
        .ifPresent(accuracy -> bestAccuracy = bestAccuracy >= accuracy ? bestAccuracy : accuracy);
  }

  private void submitShifted(long step, Parameters trained) {
    try (Parameters model = shift.get().applyTo(trained)) {
      submit(step, model);
    }
  }

  private void submit(long step, Parameters parameters) {
    evaluator.announce(step, parameters);
    Parameters kept = parameters.retain();
    background.submit(() -> {
      try (kept) {
        Evaluation evaluation = evaluator.evaluate(step, kept);
        note(step, evaluation);
        if (Evaluator.isScored(evaluation)) {
          record.accept(step, kept, evaluation);
        }
      }
    });
    trigger.done(step);
  }

  @Override
  public void close() {
    background.close();
  }
}
