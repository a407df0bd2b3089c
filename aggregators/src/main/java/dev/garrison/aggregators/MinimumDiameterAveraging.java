package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.LeastDiameter;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Plugin;

/**
 * The mean of the n − f rows that lie closest together.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: the set S of n − f rows with the least max
 * ‖x_i − x_j‖ over S, found exactly; the output is its mean, summed in the order of the workers.
 *
 * <p>Requirement: n ≥ 2f + 1. Ties: of equally good sets the first in lexicographic order. Rows
 * with a non-finite entry are excluded and each spends one of the f; distances that overflow a
 * float are measured in double; distances below 1e-19 per coordinate count as zero. Rows not in S
 * are excluded.
 *
 * <p>Guarantee: the output is within (1 + f/(n − f))·Δ of the honest mean.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. Cost: 3·d·n(n −
 * 1)/2 + (n − f)·d operations, two readings of n·d floats; the search takes up to 1.47^f·n³
 * operations, usually far fewer.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came; {@link
 * IllegalArgumentException} if {@code out} does not fit or is a row.
 *
 * <p>Paper: El Mhamdi, Guerraoui, Rouault, The Hidden Vulnerability of Distributed Learning in
 * Byzantium, ICML 2018, after Rousseeuw's minimum volume ellipsoid.
 */
@Plugin(
    name = "minimum-diameter-averaging",
    aliases = {"mda", "brute"},
    summary = "mean of the n-f proposals whose greatest distance is least",
    paper = "El Mhamdi et al. 2018, The Hidden Vulnerability of Distributed Learning, ICML")
@Requires(perF = 2, plus = 1)
@RotationEquivariant
@KeepsOutliers(onlyAtZeroF = true)
public final class MinimumDiameterAveraging implements RowRule, DistanceRule, LongSearch {
  private final Cohort cohort;
  private final MeasuredRows rows;

  /**
   * @param cohort n ≥ 2f + 1
   */
  public MinimumDiameterAveraging(Cohort cohort) {
    this.rows = new MeasuredRows(MinimumDiameterAveraging.class, cohort);
    this.cohort = cohort;
  }

  @Override
  public double longestSeconds() {
    return LeastDiameter.mostOperations(cohort.n(), cohort.n() - cohort.f())
        / OPERATIONS_PER_SECOND;
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    rows.measure(proposals);
    int n = rows.count();
    double[][] distances = new double[n][n];
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < n; j++) {
        distances[i][j] = i == j ? 0 : rows.squaredDistance(i, j);
      }
    }
    int[] closest = new LeastDiameter(distances, LongSearch::checkInterrupt).choose(n - rows.f());
    rows.mean(closest, out);
  }
}
