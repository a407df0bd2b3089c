package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.WeightedMedian;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.marks.Internal;
import java.util.OptionalDouble;

/**
 * The mean of the rows, each scaled down to a norm if it is longer. It bounds what a hostile row
 * can do and guarantees no more: f rows of that norm still steer the output where they want, so
 * that its error does not shrink as honest rows agree.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: Σ w_i x_i·min(1, C/‖x_i‖) / W, W being the
 * sum of the weights; C is {@code threshold}, or else the lower median of the norms: the least norm
 * such that rows no longer than it have at least half of the weight. The f heaviest workers, of
 * weight T, move the output by at most 2C·T/W.
 *
 * <p>Requirement: n ≥ 2f + 1, and no f workers hold half of the weight. Ties do not matter. Rows
 * with a non-finite entry are excluded, each spends one of the f, and W is that of the others;
 * norms do not overflow.
 *
 * <p>Guarantee: the output is no longer than {@code threshold}, or without it than the longest
 * honest row. Its direction is not bounded.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. Cost: 4·n·d
 * operations, two readings of n·d floats.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came, or f of them hold
 * half of the weight; {@link IllegalArgumentException} if {@code out} does not fit or is a row.
 */
@Plugin(
    name = "clipped-average",
    summary =
        "mean of the proposals, long ones clipped; bounds an attacker's influence, no guarantee")
@Requires(perF = 2, plus = 1)
@RotationEquivariant
public final class ClippedAverage implements RowRule, NormLimit {
  private final FiniteRows rows;
  private final OptionalDouble threshold;

  /**
   * @param cohort n ≥ 2f + 1
   * @param weights of the workers; no f hold half
   * @param threshold greatest norm C that is let through, more than 0
   */
  public ClippedAverage(
      Cohort cohort,
      Weights weights,
      @Arg(
              name = "threshold",
              min = 0,
              help = "clipping norm; the median of the norms when not given")
          OptionalDouble threshold) {
    this.rows = new FiniteRows(ClippedAverage.class, cohort, weights);
    if (threshold.isPresent() && !(threshold.getAsDouble() > 0)) {
      throw new IllegalArgumentException(
          "clipped-average: needs threshold > 0, got " + threshold.getAsDouble());
    }
    this.threshold = threshold;
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    double[] lengths = rows.selectByNorm(proposals);
    long[] weights = rows.weights();
    double longest = limit(lengths, weights);
    double[] shares = Weights.shares(weights);
    for (int i = 0; i < shares.length; i++) {
      shares[i] *= lengths[i] <= longest ? 1 : longest / lengths[i];
    }
    rows.sum(shares, out);
  }

  @Internal
  @Override
  public double normLimit(Proposals proposals) {
    double[] lengths = rows.selectByNorm(proposals);
    return limit(lengths, rows.weights());
  }

  private double limit(double[] lengths, long[] weights) {
    return threshold.orElseGet(() -> WeightedMedian.lower(lengths, weights));
  }
}
