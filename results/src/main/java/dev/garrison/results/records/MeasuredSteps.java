package dev.garrison.results.records;

import com.google.common.math.LongMath;
import dev.garrison.core.Seed;
import java.util.SplittableRandom;

/**
 * Chooses the steps whose proposals are measured, since that reads each of them once more. One step
 * of each block is drawn from the seed: a fixed place would miss a periodic attack, and independent
 * draws would leave long gaps. No block is wider than its {@link StepWindow}. One thread.
 */
public final class MeasuredSteps {
  /** Measuring so many values takes about a hundredth of the shortest step. */
  private static final int VALUES_PER_STEP = 1024;

  private static final int WIDEST_BLOCK = 32;

  private final long seed;
  private final long block;
  private double greatestNorm;

  /** For steps whose proposals have so many values in all. */
  public MeasuredSteps(Seed seed, long values) {
    this.seed = seed.derive("measured steps").value();
    this.block =
        Math.min(WIDEST_BLOCK, LongMath.ceilingPowerOfTwo((values - 1) / VALUES_PER_STEP + 1));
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
    return alarming || isDrawn(step);
  }

  /** The first window is measured whole, since directions tell most there. */
  private boolean isDrawn(long step) {
    StepWindow window = StepWindow.of(step);
    long width = Math.min(block, window.last() - window.first() + 1);
    long place = (step - 1) % width;
    return window.first() == 1
        || place == new SplittableRandom(seed + step - place).nextLong(width);
  }
}
