package dev.garrison.aggregators;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.RowMeans;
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
public final class AverageNan implements Aggregator {
  /**
   * @param cohort any
   */
  public AverageNan(Cohort cohort) {
    Requirement.of(AverageNan.class).check(cohort);
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    float[][] rows = proposals.rows();
    proposals.weigh(() -> ColumnInfluence.ALL.of(rows, 0, proposals.step()));
    ColumnBlocks.forEach(
        out.length, (from, to, block) -> RowMeans.meanOfFinite(rows, from, to, 0, out));
  }
}
