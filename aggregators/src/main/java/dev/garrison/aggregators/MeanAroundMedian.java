package dev.garrison.aggregators;

import dev.garrison.aggregators.space.ColumnStatistic;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Plugin;

/**
 * The mean of the n − f values nearest the median of each coordinate.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: per coordinate, with m the median (the mean
 * of the two middle values of an even number), the mean of the n − f values of least |x − m|.
 *
 * <p>Requirement: n ≥ 2f + 1. Ties: the lesser value; distances are compared in float. Non-finite
 * values are ignored at their coordinate and each spends one of the f: with g of them, the mean of
 * n − g − max(0, f − g) values; without a finite value the result is 0. No row is excluded.
 *
 * <p>Guarantee: each coordinate leaves the range of the honest values by at most f/(n − f) of its
 * width.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. Cost: a sorting
 * network, one reading of n·d floats.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few rows came; {@link
 * IllegalArgumentException} if {@code out} does not fit or is a row.
 *
 * <p>Paper: Xie, Koyejo, Gupta, Generalized Byzantine-tolerant SGD, 2018.
 */
@Plugin(
    name = "mean-around-median",
    aliases = {"meamed", "averaged-median"},
    summary = "mean of the n-f values nearest the median at each coordinate",
    paper = "Xie et al. 2018, Generalized Byzantine-tolerant SGD")
@Requires(perF = 2, plus = 1)
@CoordinateWise
@KeepsOutliers(onlyAtZeroF = true)
@SkipsNan
@Traits(Traits.Trait.REFUSES_SPARSE_ROWS)
public final class MeanAroundMedian implements RowRule {

  private final SortingStep step;

  /**
   * @param cohort n ≥ 2f + 1
   */
  public MeanAroundMedian(Cohort cohort) {
    this.step = new SortingStep(MeanAroundMedian.class, cohort, ColumnStatistic.NEAR_MEDIAN);
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    step.aggregate(proposals, out);
  }
}
