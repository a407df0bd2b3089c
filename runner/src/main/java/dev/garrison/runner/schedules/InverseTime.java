package dev.garrison.runner.schedules;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;

/**
 * The rate η₀ / (1 + step / decay-step). Immutable.
 *
 * <p>The arguments have TensorFlow's meanings.
 */
@Plugin(name = "inverse-time", summary = "The initial rate over 1 + step / decay-step")
public record InverseTime(
    @Arg(name = "initial-rate", value = "1e-3", min = 0, help = "rate at step 0") double initial,
    @Arg(
            name = "decay-step",
            value = "10000",
            min = 1,
            help = "steps after which the rate is halved")
        long steps,
    @Arg(name = "staircase", value = "false", help = "change only every decay-step steps")
        boolean staircase)
    implements LearningRate {

  @Override
  public float at(long step) {
    double periods = (double) step / steps;
    return (float) (initial / (1 + (staircase ? Math.floor(periods) : periods)));
  }
}
