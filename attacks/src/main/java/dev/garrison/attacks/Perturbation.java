package dev.garrison.attacks;

import dev.garrison.core.Arg;

/**
 * The direction in which {@link MinMax} and {@link MinSum} leave the honest mean.
 *
 * @param direction which of the paper's three
 */
public record Perturbation(
    @Arg(
            name = "direction",
            value = "std",
            help = "against the deviation, the mean, or the mean's signs")
        Direction direction) {
  /** σ, μ/‖μ‖ and sign μ. */
  public enum Direction {
    STD,
    UNIT,
    SIGN
  }

  /** A vector in that direction, of any length; it may be written to {@code scratch}. */
  float[] of(HonestSpread spread, float[] scratch) {
    return switch (direction) {
      case STD -> spread.deviation();
      case UNIT -> spread.mean();
      case SIGN -> {
        for (int c = 0; c < scratch.length; c++) {
          scratch[c] = Math.signum(spread.mean()[c]);
        }
        yield scratch;
      }
    };
  }
}
