package dev.garrison.runner.schedules;

import com.google.common.collect.Ordering;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.List;

/**
 * A rate that falls to zero at each of several steps, for a run that was extended. Immutable.
 *
 * <p>{@code initial·(1 − step/end)^power}, where end is the first of the steps beyond this one. Up
 * to the first of them, it has the bits of {@code polynomial} with an end rate of 0.
 */
@Plugin(
    name = "warm-restarts",
    summary =
        "Falls to zero at each of the given steps, and then continues as a run to the next one would")
public final class WarmRestarts implements LearningRate {
  private final double initial;
  private final double power;
  private final List<Long> ends;

  /** The rate is 0 from the last of the steps on. */
  public WarmRestarts(
      @Arg(name = "initial-rate", value = "1e-3", min = 0, help = "rate at step 0") double initial,
      @Arg(name = "steps", value = "10000", help = "rising steps joined by hyphens: 500-1500")
          String steps,
      @Arg(name = "power", value = "1", min = 0, help = "degree of the polynomial") double power) {
    this.initial = initial;
    this.power = power;
    ends = Milestones.steps(steps);
    if (!Ordering.natural().isStrictlyOrdered(ends)) {
      throw new IllegalArgumentException("steps: expected rising numbers, got \"" + steps + "\"");
    }
  }

  @Override
  public float at(long step) {
    return ends.stream()
        .filter(end -> end > step)
        .findFirst()
        .map(end -> new Polynomial(initial, 0, end, power).at(step))
        .orElse(0f);
  }
}
