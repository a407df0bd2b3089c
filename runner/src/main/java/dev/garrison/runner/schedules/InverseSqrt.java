package dev.garrison.runner.schedules;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;

/**
 * The initial rate over the root of the number of steps: initial/√(step + 1).
 *
 * @param initial rate at step 0
 */
@Plugin(name = "inverse-sqrt", summary = "The initial rate over the root of the number of steps")
public record InverseSqrt(
    @Arg(name = "initial-rate", value = "1e-2", min = 0, help = "rate at step 0") double initial)
    implements LearningRate {

  @Override
  public float at(long step) {
    // A root is the same on every machine
    return (float) (initial / Math.sqrt(step + 1.0));
  }
}
