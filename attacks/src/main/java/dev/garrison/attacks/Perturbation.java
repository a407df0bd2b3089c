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

  /** A vector in that direction, of any length, once {@link #fill} has had all columns. */
  float[] of(HonestSpread spread, float[] scratch) {
    return switch (direction) {
      case STD -> spread.deviation();
      case UNIT -> spread.mean();
      case SIGN -> scratch;
    };
  }

  /** Completes the columns [from, to) of that vector, after those of the spread. */
  void fill(HonestSpread spread, float[] scratch, int from, int to) {
    if (direction == Direction.SIGN) {
      float[] mean = spread.mean();
      for (int c = from; c < to; c++) {
        scratch[c] = Math.signum(mean[c]);
      }
    }
  }
}
