package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.KrumScores;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Plugin;

/**
 * The row whose nearest rows are nearest.
 *
 * <p>Shapes: n rows of length d in, one of them out. Formula: s_i = sum of the n − f − 2 smallest
 * ‖x_i − x_j‖² over j ≠ i; the output is the row of least s_i. (ByzFL counts n − f − 1 neighbours
 * and Blades squares twice; this is the paper's.)
 *
 * <p>Requirement: n ≥ 2f + 3. Ties: the lowest worker id. Rows with a non-finite entry are excluded
 * and each spends one of the f; distances that overflow a float are measured in double; differences
 * below 1e-19 lose digits in their squares and below 1e-23 count as zero. All rows but the one
 * chosen are excluded.
 *
 * <p>Guarantee: the output is within Δ·√((n − f − 2)/(n − 2f − 1)) of an honest row.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. Cost: 3·d·n(n −
 * 1)/2 operations, one reading of n·d floats.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came; {@link
 * IllegalArgumentException} if {@code out} does not fit or is a row.
 *
 * <p>Paper: Blanchard, El Mhamdi, Guerraoui, Stainer, Machine Learning with Adversaries: Byzantine
 * Tolerant Gradient Descent, NeurIPS 2017.
 */
@Plugin(
    name = "krum",
    summary = "the proposal with the least sum of squared distances to its n-f-2 nearest proposals",
    paper = "Blanchard et al. 2017, Machine Learning with Adversaries, NeurIPS")
@Requires(perF = 2, plus = 3)
@RotationEquivariant
public final class Krum implements RowRule, DistanceRule {
  private final MeasuredRows rows;

  /**
   * @param cohort n ≥ 2f + 3
   */
  public Krum(Cohort cohort) {
    this.rows = new MeasuredRows(Krum.class, cohort);
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    rows.measure(proposals);
    double[] scores =
        KrumScores.of(rows.count(), rows::squaredDistance, rows.count() - rows.f() - 2);
    int[] best = KrumScores.least(scores, 1);
    rows.keep(best);
    rows.handle(best[0]).copyTo(out);
  }
}
