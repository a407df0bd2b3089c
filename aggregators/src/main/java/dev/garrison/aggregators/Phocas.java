package dev.garrison.aggregators;

import dev.garrison.aggregators.space.ColumnStatistic;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Plugin;

/**
 * The mean of the n − f values nearest the trimmed mean of each coordinate.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: per coordinate, with t the mean of the values
 * without the f least and the f greatest, the mean of the n − f values of least |x − t|.
 *
 * <p>Requirement: n ≥ 2f + 1. Ties: the lesser value; distances are compared in float. Non-finite
 * values are ignored at their coordinate and each spends one of the f: with g of them, both means
 * are those of n − g values and max(0, f − g); without a finite value the result is 0. No row is
 * excluded.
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
 * <p>Paper: Xie, Koyejo, Gupta, Phocas: Dimensional Byzantine-resilient Stochastic Gradient
 * Descent, 2018.
 */
@Plugin(
    name = "phocas",
    summary = "mean of the n-f values nearest the trimmed mean at each coordinate",
    paper = "Xie et al. 2018, Phocas: Dimensional Byzantine-resilient Stochastic Gradient Descent")
@Requires(perF = 2, plus = 1)
@CoordinateWise
@KeepsOutliers(onlyAtZeroF = true)
@SkipsNan
@Traits(Traits.Trait.REFUSES_SPARSE_ROWS)
public final class Phocas implements RowRule {

  private final SortingStep step;

  /**
   * @param cohort n ≥ 2f + 1
   */
  public Phocas(Cohort cohort) {
    this.step = new SortingStep(Phocas.class, cohort, ColumnStatistic.NEAR_TRIMMED_MEAN);
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    step.aggregate(proposals, out);
  }
}
