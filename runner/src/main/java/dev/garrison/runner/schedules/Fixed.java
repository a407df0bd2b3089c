package dev.garrison.runner.schedules;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;

/**
 * The same rate at every step.
 *
 * @param rate the rate
 */
@Plugin(name = "fixed", summary = "The same learning rate at every step")
public record Fixed(
    @Arg(name = "initial-rate", value = "1e-3", min = 0, help = "the learning rate") float rate)
    implements LearningRate {

  @Override
  public float at(long step) {
    return rate;
  }
}
