package dev.garrison.runner.schedules;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;

/**
 * A rate that changes from one value to another along a polynomial, then stays constant.
 *
 * <p>{@code end + (initial − end)·(1 − min(step, decay)/decay)^power}.
 *
 * @param initial rate at step 0
 * @param end rate from {@code decayStep} on
 * @param decayStep steps from one to the other
 * @param power degree of the polynomial
 */
@Plugin(
    name = "polynomial",
    summary = "From initial-rate to end-rate in decay-step steps along a polynomial")
public record Polynomial(
    @Arg(name = "initial-rate", value = "1e-3", min = 0, help = "rate at step 0") double initial,
    @Arg(name = "end-rate", value = "1e-4", min = 0, help = "rate from decay-step on") double end,
    @Arg(name = "decay-step", value = "10000", min = 1, help = "steps from one to the other")
        long decayStep,
    @Arg(name = "power", value = "1", min = 0, help = "degree of the polynomial") double power)
    implements LearningRate {

  @Override
  public float at(long step) {
    double left = 1 - (double) Math.min(step, decayStep) / decayStep;
    // StrictMath: the same bits on every machine.
    return (float) (end + (initial - end) * StrictMath.pow(left, power));
  }
}
