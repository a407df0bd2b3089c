package dev.garrison.runner.schedules;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;

/**
 * A rate that decays exponentially: by the same factor every {@code decayStep} steps, smoothly in
 * between.
 *
 * <p>{@code initial·rate^(step/decay)}, with the quotient not rounded.
 *
 * @param initial rate at step 0
 * @param decayStep steps until the factor applies once
 * @param decayRate the factor
 */
@Plugin(
    name = "exponential",
    summary = "Multiplied by decay-rate every decay-step steps, smoothly in between")
public record Exponential(
    @Arg(name = "initial-rate", value = "1e-3", min = 0, help = "rate at step 0") double initial,
    @Arg(name = "decay-step", value = "10000", min = 1, help = "steps per factor of decay-rate")
        long decayStep,
    @Arg(name = "decay-rate", value = "0.96", min = 0, help = "the factor") double decayRate)
    implements LearningRate {

  @Override
  public float at(long step) {
    // StrictMath: the same bits on every machine.
    return (float) (initial * StrictMath.pow(decayRate, (double) step / decayStep));
  }
}
