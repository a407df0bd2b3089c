package dev.garrison.runner.records.internal;

import dev.garrison.core.Seed;
import java.util.SplittableRandom;

/**
 * Chooses the steps whose proposals are measured, since that reads each of them once more. The
 * steps are drawn from the seed, because a fixed period would miss an attack with another phase.
 * One thread.
 */
public final class MeasuredSteps {
  /** Measuring so many values takes about a hundredth of the shortest step. */
  private static final double VALUES_PER_STEP = 1024;

  private static final double LEAST_SHARE = 1.0 / 32;

  /** So many steps are all measured, and then ever fewer: a short run needs evidence too. */
  private static final double FIRST_STEPS = 8;

  private final long seed;
  private final double share;
  private double greatestNorm;

  /** For steps whose proposals have so many values in all. */
  public MeasuredSteps(Seed seed, long values) {
    this.seed = seed.derive("measured steps").value();
    this.share = Math.max(LEAST_SHARE, VALUES_PER_STEP / values);
  }

  /**
   * Notes a step, and returns whether to measure it. An aggregate that is not finite, or twice as
   * long as any before, always counts: whoever caused it may not do so again.
   *
   * @param norm of the aggregate; 0 if there is none
   */
  public boolean next(long step, double norm) {
    boolean alarming = Double.isNaN(norm) || norm > 2 * greatestNorm;
    if (norm > greatestNorm) {
      greatestNorm = norm;
    }
    return alarming
        || new SplittableRandom(seed + step).nextDouble() < Math.max(share, FIRST_STEPS / step);
  }
}
