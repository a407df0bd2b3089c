package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.Flags;

/**
 * How often a periodic action is done: after a number of steps or seconds, whichever comes first.
 * Or a number of times per run, until the run's length is known.
 *
 * @param delta steps; negative for unused
 * @param period seconds; negative for unused
 * @param perRun times in a whole run; 0 for unused, negative for only at its start and its end
 */
public record Cadence(long delta, double period, int perRun) {
  /** The assumed length of a run without an end; also the default length of a run. */
  static final long USUAL_STEPS = Flags.MAX_STEP.get(OptionValues.none());

  /** Never during a run. Its files still get their first and last entries. */
  static final Cadence ENDS = new Cadence(-1, -1, -1);

  /** Counts steps and seconds. */
  public Cadence(long delta, double period) {
    this(delta, period, 0);
  }

  /** About {@code times} times in a run, at equal distances. */
  static Cadence perRun(int times) {
    return new Cadence(-1, -1, times);
  }

  /**
   * The same for a run of known length.
   *
   * @param steps non-positive for a run without an end
   */
  Cadence over(long steps) {
    if (perRun <= 0) {
      return this;
    }
    long length = steps > 0 ? steps : USUAL_STEPS;
    return new Cadence(Math.max(1, Math.round(length / (double) perRun)), -1);
  }

  /** Whether the action is ever done. */
  public boolean isEnabled() {
    return delta >= 0 || period >= 0 || perRun != 0;
  }

  /** Whether the action is due, given the steps and seconds since it was last done. */
  public boolean isDue(long stepsSince, double secondsSince) {
    return stepsSince > 0
        && ((delta >= 0 && stepsSince >= delta) || (period >= 0 && secondsSince >= period));
  }

  /**
   * Whether the action is due at a step in every run: only steps count, and the step is a multiple
   * of {@link #delta}.
   */
  public boolean isAlwaysAt(long step) {
    return delta > 0 && period < 0 && step % delta == 0;
  }

  /**
   * The step to count from after the action was done at a step. If only steps count, this is a
   * multiple of {@link #delta}, so that neither a late action nor a resumed run shifts later ones.
   */
  public long countedFrom(long step) {
    return delta > 0 && period < 0 ? step - step % delta : step;
  }
}
