package dev.garrison.runner.schedules;

import com.google.common.math.LongMath;
import dev.garrison.core.Provided;
import java.math.RoundingMode;

/**
 * The number of steps per epoch, for schedules that count epochs. It is a worker's number of
 * examples (all assigned examples, divided by the number of computing workers, rounded down)
 * divided by its batch size, rounded up: after that many steps, a worker with an equal share has
 * seen every example at least once. It is the same for all workers, even if a partition gives them
 * unequal shares. With several local steps, only {@link #steps} rounds a single epoch. Any thread.
 */
@FunctionalInterface
@Provided("the length of an epoch")
public interface StepsPerEpoch {
  /**
   * The length, at least 1. Call it only from the first step on: the data may not be loaded
   * earlier.
   */
  long steps();

  /** The steps that complete some epochs. */
  default long stepsFor(long epochs) {
    return epochs * steps();
  }

  /** The epochs that some steps make. */
  default double epochsAt(long step) {
    return (double) step / steps();
  }

  /**
   * Computes the length of an epoch by the rule above.
   *
   * @param examples number of examples assigned to workers
   * @param workers number of workers that compute, at least 1
   * @param perStep examples that one of them processes in a step, at least 1
   */
  static long of(long examples, int workers, long perStep) {
    return Math.max(1, LongMath.divide(examples / workers, perStep, RoundingMode.CEILING));
  }

  /** Computes the length of an epoch when a worker processes one batch per step. */
  static long of(long examples, int workers, int batchSize) {
    return of(examples, workers, (long) batchSize);
  }
}
