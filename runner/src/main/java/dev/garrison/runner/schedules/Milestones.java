package dev.garrison.runner.schedules;

import com.google.common.base.Splitter;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.List;

/** A rate that is multiplied by a factor at given steps. Immutable. */
@Plugin(name = "milestones", summary = "Multiplied by decay-rate at each of the given steps")
public final class Milestones implements LearningRate {
  private final double initial;
  private final double factor;
  private final List<Long> steps;

  /** A milestone s first counts for the update after s steps. */
  public Milestones(
      @Arg(name = "initial-rate", value = "1e-3", min = 0, help = "rate at step 0") double initial,
      @Arg(name = "decay-rate", value = "0.1", min = 0, help = "the factor") double factor,
      @Arg(name = "steps", value = "1000", help = "steps joined by hyphens: 500-1500")
          String steps) {
    this.initial = initial;
    this.factor = factor;
    this.steps = steps(steps);
  }

  static List<Long> steps(String steps) {
    if (!steps.matches("\\d{1,18}(-\\d{1,18})*")) {
      throw new IllegalArgumentException(
          "steps: expected numbers joined by hyphens, got \"" + steps + "\"");
    }
    return Splitter.on('-').splitToStream(steps).map(Long::valueOf).toList();
  }

  @Override
  public float at(long step) {
    return (float)
        (initial
            * StrictMath.pow(
                factor, (double) steps.stream().filter(milestone -> milestone <= step).count()));
  }
}
