package dev.garrison.runner.config;

import dev.garrison.runner.options.Flags;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/**
 * Judges a {@code --round-f} that some samples exceed. Papers accept that, so a simulation only
 * warns. With real workers, one such step could ruin the model, so it is refused.
 */
public final class SamplingRisk {
  private SamplingRisk() {}

  /** Refuses a number that the run may well exceed. The length is non-positive if it is unknown. */
  static void refuseIfProbable(DrawnFaults faults, int declared, long length) {
    if (length <= 0) {
      throw Flags.ROUND_F
          .refusal("needs the number of steps, to know how probable such a draw is")
          .withRemedy("give --max-step or --until-step");
    }
    int least = faults.least(length);
    if (declared < least) {
      throw Flags.ROUND_F
          .expected(
              "%d to %d: with fewer, the chance that some of %d steps draws more Byzantine workers is over 1 %%"
                  .formatted(least, Math.min(faults.byzantine(), faults.drawn()), length),
              declared)
          .withRemedy("raise it, or simulate the run in one process");
    }
  }

  /** Returns a warning if samples may well have more Byzantine workers than the rule is told. */
  public static Optional<String> warning(RunConfig config) {
    if (!Flags.ROUND_F.isGiven(config.options())) {
      return Optional.empty();
    }
    WorkerRoles roles = config.population();
    DrawnFaults faults =
        new DrawnFaults(roles.workers(), roles.declared(), config.rounds().participants());
    int declared = config.rounds().declared();
    long length = config.epochs().last() > 0 ? 0 : config.maxSteps();
    if (config.resuming().untilStep() > 0) {
      length = config.resuming().untilStep();
    }
    int safe = length > 0 ? faults.least(length) : Math.min(faults.byzantine(), faults.drawn());
    if (declared >= safe) {
      return Optional.empty();
    }
    BigDecimal percent = new BigDecimal(100 * faults.exceeds(declared), new MathContext(2));
    return Optional.of(
        "--round-f %d: about %s %% of the samples have more of the %d Byzantine workers, and the rule guarantees nothing at those steps; a deployment would need --round-f %d"
            .formatted(declared, percent.toPlainString(), faults.byzantine(), safe));
  }
}
