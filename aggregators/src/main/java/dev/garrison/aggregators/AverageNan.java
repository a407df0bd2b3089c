package dev.garrison.aggregators;

import dev.garrison.aggregators.space.ColumnStatistic;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Plugin;

/**
 * The mean of the finite values at each coordinate: for gradients that lost some on the way.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: per coordinate the mean of the values that
 * are neither NaN nor infinite, summed in the order of the workers; 0 if there are none.
 *
 * <p>Requirement: n ≥ 1. Against hostile finite values it is as helpless as average. Nothing is
 * excluded.
 *
 * <p>Guarantee: none. Values that are not finite do no harm, but one finite hostile row can move
 * the output anywhere.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. Cost: n·d
 * additions, one reading of n·d floats; blocks with non-finite values are read again.
 *
 * <p>Errors: {@link IllegalArgumentException} if {@code out} does not fit or is a row.
 *
 * <p>Paper: Damaskinos, El Mhamdi, Guerraoui, Guirguis, Rouault, AggregaThor: Byzantine Machine
 * Learning via Robust Gradient Aggregation, MLSys 2019.
 */
@Plugin(
    name = "average-nan",
    summary = "mean of the finite values at each coordinate; no resilience to finite ones",
    paper = "Damaskinos et al. 2019, AggregaThor, MLSys")
@Requires(perF = 0, plus = 1)
@RotationEquivariant
@KeepsOutliers
@SkipsNan
@Traits(Traits.Trait.PLAIN_MEAN)
public final class AverageNan implements RowRule {
  /**
   * @param cohort any
   */
  public AverageNan(Cohort cohort) {
    Requirement.of(AverageNan.class).check(cohort);
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    Row[] rows = proposals.handles();
    proposals.weigh(() -> ColumnInfluence.ALL.of(rows, 0, proposals.step()));
    proposals.space().columns(ColumnStatistic.MEAN, rows, 0, out);
  }
}
