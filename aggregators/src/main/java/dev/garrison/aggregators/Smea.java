package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.LeastVariance;
import dev.garrison.aggregators.algorithms.RowGeometry;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Plugin;

/**
 * Smallest maximum eigenvalue averaging: the mean of the n − f rows that vary least along any
 * direction.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: the set S of n − f rows whose covariance Σ
 * (x_i − μ_S)(x_i − μ_S)ᵀ / (n − f) has the least greatest eigenvalue, found exactly in the n×n
 * matrix of inner products; the output is its mean, summed in the order of the workers.
 *
 * <p>Requirement: n ≥ 2f + 1. Ties: of sets equally good to 1e-12 the first in lexicographic order.
 * Rows with a non-finite entry are excluded and each spends one of the f; rows so far apart that
 * the distance overflows are measured in double; distances below 1e-19 per coordinate count as
 * zero. Rows not in S are excluded.
 *
 * <p>Guarantee: the output is within (1 + √(n/(n − f)))·√(f/(n − 2f))·ρ of the honest mean.
 *
 * <p>Inputs are not modified; parallel over blocks of columns but for the search, one call at a
 * time. Cost: 3·d·n(n − 1)/2 + (n − f)·d operations, two readings of n·d floats; the search is
 * exponential: up to n!/(f!(n − f)!) sets at (n − f)³/6 operations, fewer the more the Byzantine
 * rows stand out.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came; {@link
 * IllegalArgumentException} if {@code out} does not fit or is a row.
 *
 * <p>Paper: Allouah, Guerraoui, Gupta, Pinot, Stephan, On the Privacy-Robustness-Utility Trilemma
 * in Distributed Learning, ICML 2023.
 */
@Plugin(
    name = "smea",
    summary = "mean of the n-f proposals whose covariance has the least top eigenvalue",
    paper = "Allouah et al. 2023, On the Privacy-Robustness-Utility Trilemma, ICML")
@Requires(perF = 2, plus = 1)
@RotationEquivariant
@KeepsOutliers(onlyAtZeroF = true)
public final class Smea implements RowRule, DistanceRule, LongSearch {
  private final Cohort cohort;
  private final MeasuredRows rows;
  private final RowGeometry geometry = new RowGeometry();

  /**
   * @param cohort n ≥ 2f + 1
   */
  public Smea(Cohort cohort) {
    this.rows = new MeasuredRows(Smea.class, cohort);
    this.cohort = cohort;
  }

  @Override
  public double longestSeconds() {
    return LeastVariance.mostOperations(cohort.n(), cohort.n() - cohort.f())
        / OPERATIONS_PER_SECOND;
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    rows.measureInFloat(proposals);
    geometry.measure(rows.handles(), rows::squaredDistance);
    int kept = rows.count() - rows.f();
    int[] chosen = new LeastVariance(geometry.matrix(), kept, LongSearch::checkInterrupt).choose();
    rows.mean(chosen, out);
  }
}
