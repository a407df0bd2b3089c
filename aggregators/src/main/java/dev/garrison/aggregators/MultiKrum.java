package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.KrumScores;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.OptionalInt;

/**
 * The mean of the m rows that Krum scores best.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: s_i = sum of the n − f − 2 smallest ‖x_i −
 * x_j‖² over j ≠ i; the output is the mean of the m rows of least s_i, summed from the least up.
 * One round of scores, as in AggregaThor; m = 1 is Krum.
 *
 * <p>Requirement: n ≥ 2f + 3, 1 ≤ m ≤ n − f. At a step with k ≤ n rows n is k, and m is at most k −
 * f − 2; an m of n − f − 1 or n − f falls by one for each missing row. Ties: the lowest worker id.
 * Rows with a non-finite entry are excluded and each spends one of the f; distances that overflow a
 * float are measured in double; differences below 1e-19 lose digits in their squares and below
 * 1e-23 count as zero. Rows not among the m are excluded.
 *
 * <p>Guarantee: each averaged row is within Δ·√((n − f − 2)/(n − 2f − 1)) of an honest row, for
 * every m. AggregaThor proves convergence only for m ≤ n − f − 2.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. Cost: 3·d·n(n −
 * 1)/2 + m·d operations, one reading of n·d floats and one of m·d.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came; {@link
 * IllegalArgumentException} if {@code out} does not fit or is a row.
 *
 * <p>Paper: Blanchard, El Mhamdi, Guerraoui, Stainer, Machine Learning with Adversaries: Byzantine
 * Tolerant Gradient Descent, NeurIPS 2017.
 */
@Plugin(
    name = "multi-krum",
    aliases = {"krum-co", "krum-py", "krum-tf"},
    summary = "mean of the m proposals with the least Krum scores",
    paper = "Blanchard et al. 2017, Machine Learning with Adversaries, NeurIPS")
@Requires(perF = 2, plus = 3)
@RotationEquivariant
public final class MultiKrum implements RowRule, DistanceRule {
  private final MeasuredRows rows;
  private final int m;

  /** How many rows are left out at least, beside the f. */
  private final int spare;

  /**
   * @param cohort n ≥ 2f + 3
   * @param m 1 … n − f; n − f − 2 when empty
   */
  public MultiKrum(
      Cohort cohort,
      @Arg(
              name = "m",
              min = 1,
              help =
                  "proposals that are averaged, at most n - f; the proof of convergence holds up to n - f - 2, the default")
          OptionalInt m) {
    this.rows = new MeasuredRows(MultiKrum.class, cohort);
    int most = cohort.n() - cohort.f();
    this.m = m.orElse(most - 2);
    if (this.m < 1 || this.m > most) {
      throw new IllegalArgumentException(
          "multi-krum: needs 1 <= m <= n - f = " + most + ", got m=" + this.m);
    }
    this.spare = Math.min(2, most - this.m);
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    proposals.space().mean(rows.handles(best(proposals)), out);
  }

  @Override
  public void select(Proposals proposals, float[] scratch) {
    best(proposals);
  }

  private int[] best(Proposals proposals) {
    rows.measure(proposals);
    int neighbours = rows.count() - rows.f() - 2;
    double[] scores = KrumScores.of(rows.count(), rows::squaredDistance, neighbours);
    int[] best = KrumScores.least(scores, Math.min(m, rows.count() - rows.f() - spare));
    rows.keep(best);
    return best;
  }
}
