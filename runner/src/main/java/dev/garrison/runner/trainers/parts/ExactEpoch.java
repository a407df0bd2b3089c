package dev.garrison.runner.trainers.parts;

import com.google.common.math.LongMath;
import dev.garrison.runner.schedules.StepsPerEpoch;
import java.math.RoundingMode;

/**
 * An epoch that need not end with a step. A round of local steps may hold several epochs, so
 * rounding each one up would multiply a run's length.
 *
 * @param examples of all workers
 * @param perStep examples that they process together in a step
 */
record ExactEpoch(long examples, long perStep) implements StepsPerEpoch {
  @Override
  public long steps() {
    return stepsFor(1);
  }

  @Override
  public long stepsFor(long epochs) {
    return Math.max(1, LongMath.divide(epochs * examples, perStep, RoundingMode.CEILING));
  }

  @Override
  public double epochsAt(long step) {
    return (double) step * perStep / examples;
  }
}
