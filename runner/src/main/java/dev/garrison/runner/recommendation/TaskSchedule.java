package dev.garrison.runner.recommendation;

import com.google.common.primitives.Doubles;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.options.Flags;
import java.util.List;
import java.util.Optional;

/**
 * Makes the learning rate of a short form's task fall to zero at the end of a run of a given
 * length. The task's trials chose the peak and the speed of the decay, so both are kept.
 */
final class TaskSchedule {
  private TaskSchedule() {}

  /** Replaces a constant rate, or one that halves at intervals, in a run that has an end. */
  static void endAtZero(Choices run) {
    long steps = run.lastStep(0);
    Flags.LEARNING_RATE
        .find(run.given)
        .flatMap(rate -> endingAt(rate, steps))
        .ifPresent(run::schedule);
  }

  /** Returns the schedule that takes the place of such a rate; empty if there are no steps. */
  static Optional<FallingRate> endingAt(PluginSpec rate, long steps) {
    // With this power, the polynomial starts to fall as fast as the halving rate would
    long power =
        argument(rate, "decay-step")
            .map(halfLife -> Math.round(steps * StrictMath.log(2) / halfLife))
            .orElse(1L);
    return argument(rate, "initial-rate")
        .filter(peak -> steps > 0 && peak >= 0 && Double.isFinite(peak))
        .map(peak -> new FallingRate(peak, (double) Math.max(1, power), List.of(steps)));
  }

  private static Optional<Double> argument(PluginSpec rate, String name) {
    return Optional.ofNullable(rate.args().get(name)).map(Doubles::tryParse);
  }
}
