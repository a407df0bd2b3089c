package dev.garrison.attacks;

import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.Term;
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
  private static final Formula SIGNS = signs();

  /** σ, μ/‖μ‖ and sign μ. */
  public enum Direction {
    STD,
    UNIT,
    SIGN
  }

  /** A vector in that direction, of any length, once {@link #fill} has had all columns. */
  Row of(HonestSpread spread, Row scratch) {
    return switch (direction) {
      case STD -> spread.deviationRow();
      case UNIT -> spread.meanRow();
      case SIGN -> scratch;
    };
  }

  /** As {@link Math#signum}, which leaves zeros and NaN as they are. */
  private static Formula signs() {
    Term x = Term.row(0);
    Term zero = Term.constant(0);
    Term unlessPositive = x.isBelow(zero).choose(Term.constant(-1), x);
    return Formula.of(zero.isBelow(x).choose(Term.constant(1), unlessPositive));
  }

  /** Completes that vector, after the spread. */
  void fill(HonestSpread spread, Row scratch) {
    if (direction == Direction.SIGN) {
      scratch.space().evaluate(SIGNS, new double[0], new Row[] {spread.meanRow()}, scratch);
    }
  }

  /** The same for the columns [from, to) on the heap. */
  void fill(HonestSpread spread, float[] scratch, int from, int to) {
    if (direction == Direction.SIGN) {
      float[] mean = spread.mean();
      for (int c = from; c < to; c++) {
        scratch[c] = Math.signum(mean[c]);
      }
    }
  }
}
