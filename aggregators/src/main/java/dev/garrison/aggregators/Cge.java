package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.KrumScores;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Plugin;

/**
 * Comparative gradient elimination: the mean of the shortest rows.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: the mean of the n − f rows of least ‖x_i‖,
 * summed from the shortest up. (The paper sums them; the mean differs by a factor of the learning
 * rate.) Moves with a shift of all rows only as far as the norms keep their order.
 *
 * <p>Requirement: n ≥ 2f + 1. Ties: the lowest worker id. Rows with a non-finite entry are excluded
 * and each spends one of the f; norms do not overflow. Rows not averaged are excluded.
 *
 * <p>Guarantee: the output is no longer than the longest honest row. Its direction is not bounded.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. Cost: 2·n·d + (n
 * − f)·d operations, two readings of n·d floats.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came; {@link
 * IllegalArgumentException} if {@code out} does not fit or is a row.
 *
 * <p>Paper: Gupta, Liu, Vaidya, Byzantine Fault-Tolerant Distributed Machine Learning with
 * Norm-Based Comparative Gradient Elimination, DSN-W 2021.
 */
@Plugin(
    name = "cge",
    summary = "mean of the n-f proposals of least norm",
    paper = "Gupta et al. 2021, Norm-Based Comparative Gradient Elimination, DSN-W")
@Requires(perF = 2, plus = 1)
@RotationEquivariant
@KeepsOutliers(onlyAtZeroF = true)
public final class Cge implements RowRule {
  private final FiniteRows rows;

  /**
   * @param cohort n ≥ 2f + 1
   */
  public Cge(Cohort cohort) {
    this.rows = new FiniteRows(Cge.class, cohort);
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    double[] squared =
        rows.selectBy(proposals, proposals.space().squaredNorms(proposals.handles()));
    int[] shortest = KrumScores.least(squared, rows.count() - rows.f());
    rows.mean(shortest, out);
  }
}
