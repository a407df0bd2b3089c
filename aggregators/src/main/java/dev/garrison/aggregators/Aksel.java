package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.KrumScores;
import dev.garrison.aggregators.kernels.CentreDistances;
import dev.garrison.aggregators.kernels.ColumnSorter;
import dev.garrison.aggregators.space.ColumnSorters;
import dev.garrison.aggregators.space.ColumnStatistic;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;

/**
 * The mean of the rows nearest to the coordinate-wise median.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: z = the median of the rows at each
 * coordinate; the output is the mean of the k rows of least ‖x_i − z‖, summed from the nearest
 * outwards, with k = ⌈n/2⌉ for {@code mode:half} and k = n − f for {@code mode:n-f}.
 *
 * <p>Requirement: n ≥ 2f + 1. Ties: the lowest worker id. Rows with a non-finite entry are
 * excluded, have no part in the median, and each spends one of the f; n is the number of the
 * others. Distances do not overflow; those below 1e-19 per coordinate count as zero. Rows not
 * averaged are excluded.
 *
 * <p>Guarantee: the output is within 2D of the honest mean, where D is the diagonal of the smallest
 * box around the honest rows.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. Cost: that of a
 * median, 3·n·d + k·d operations, two readings of n·d floats; the first twice when a row is not
 * finite.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came; {@link
 * IllegalArgumentException} if {@code out} does not fit or is a row.
 *
 * <p>Paper: Boussetta, El Mhamdi, Guerraoui, Maurer, Rouault, AKSEL: Fast Byzantine SGD, OPODIS
 * 2020.
 */
@Plugin(
    name = "aksel",
    summary = "mean of the proposals nearest to the coordinate-wise median",
    paper = "Boussetta et al. 2021, AKSEL: Fast Byzantine SGD, OPODIS")
@Requires(perF = 2, plus = 1)
public final class Aksel implements RowRule {
  private final FiniteRows rows;
  private final ColumnSorter median = ColumnSorters.of(ColumnStatistic.MEDIAN);
  private final Mode mode;

  /** How many rows are averaged. */
  public enum Mode {
    /** ⌈n/2⌉. */
    HALF,
    /** n − f. */
    N_F
  }

  /**
   * @param cohort n ≥ 2f + 1
   */
  public Aksel(
      Cohort cohort,
      @Arg(
              name = "mode",
              value = "half",
              help = "proposals that are averaged: half of them or n - f")
          Mode mode) {
    this.rows = new FiniteRows(Aksel.class, cohort);
    this.mode = mode;
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    double[] squared = rows.selectBy(proposals, squaredToMedian(proposals.handles(), out));
    int n = rows.count();
    if (n < proposals.count()) {
      squared = squaredToMedian(rows.handles(), out);
    }
    int[] nearest = KrumScores.least(squared, mode == Mode.HALF ? (n + 1) / 2 : n - rows.f());
    rows.mean(nearest, out);
  }

  private double[] squaredToMedian(Row[] some, Row scratch) {
    RowSpace space = some[0].space();
    if (space.isHeap()) {
      return CentreDistances.squared(Row.valuesOf(some), median);
    }
    space.columns(ColumnStatistic.MEDIAN, some, 0, scratch);
    return space.squaredDistances(some, scratch);
  }
}
