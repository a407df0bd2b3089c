package dev.garrison.runner.schedules;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;

/**
 * Holds a rate, and lets it fall linearly to zero over the last 40% of the steps. Its mean is 0.8
 * times the rate that it holds. Later ends extend it as they do {@link WarmRestarts}.
 */
@Plugin(
    name = "trapezoid",
    summary =
        "Constant, and then falling to zero in the last 40% of the steps before each given step")
public final class Trapezoid implements LearningRate {
  /** The share of the steps in which the rate falls. */
  private static final double FALLING = 0.4;

  private final double initial;
  private final LearningRate ramp;

  /** Refuses steps that do not rise. */
  public Trapezoid(
      @Arg(name = "initial-rate", value = "1e-3", min = 0, help = "rate until it falls")
          double initial,
      @Arg(name = "steps", value = "10000", help = "rising steps joined by hyphens: 500-1500")
          String steps) {
    this.initial = initial;
    this.ramp = new WarmRestarts(initial / FALLING, steps, 1);
  }

  /** Returns the initial rate at which the rates of a run of some steps have the mean 1. */
  public static double ofMeanOne(long steps) {
    // The k-th step from the end has the share k / ramp of the initial rate, or all of it
    double ramp = FALLING * steps;
    double below = Math.floor(ramp);
    return steps / (steps - below + below * (below + 1) / 2 / ramp);
  }

  @Override
  public float at(long step) {
    return Math.min((float) initial, ramp.at(step));
  }
}
