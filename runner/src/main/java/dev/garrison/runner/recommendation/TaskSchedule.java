package dev.garrison.runner.recommendation;

import com.google.common.primitives.Doubles;
import dev.garrison.runner.options.internal.Flags;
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
    Optional<Double> peak =
        argument(run, "initial-rate").filter(rate -> rate >= 0 && Double.isFinite(rate));
    if (steps > 0 && peak.isPresent()) {
      // With this power, the polynomial starts to fall as fast as the halving rate would
      long power =
          argument(run, "decay-step")
              .map(halfLife -> Math.round(steps * StrictMath.log(2) / halfLife))
              .orElse(1L);
      run.schedule(new FallingRate(peak.get(), (double) Math.max(1, power), List.of(steps)));
    }
  }

  private static Optional<Double> argument(Choices run, String name) {
    return Flags.LEARNING_RATE
        .find(run.given)
        .map(spec -> spec.args().get(name))
        .map(Doubles::tryParse);
  }
}
