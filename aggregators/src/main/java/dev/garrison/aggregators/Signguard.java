package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.ColumnSample;
import dev.garrison.aggregators.algorithms.NormMedian;
import dev.garrison.aggregators.algorithms.TwoMeans;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.WeightedSums;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.stream.IntStream;

/**
 * The mean of the rows of usual norm whose signs are distributed as most rows' are, each clipped to
 * the median norm.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: M = the median of the ‖x_i‖; S₁ = the rows
 * with 0.1 M ≤ ‖x_i‖ ≤ 3 M; of ⌈d/10⌉ coordinates drawn at random, the shares at which x_i is
 * positive, zero and negative are a point in space; S₂ = the larger of two clusters of these points
 * ({@link TwoMeans}); the output is the mean over S₁ ∩ S₂ of x_i · min(1, M/‖x_i‖). (The paper
 * clusters by mean shift; two clusters are what its majority vote needs.)
 *
 * <p>Requirement: n ≥ 2f + 1. Ties: the cluster with the lowest worker id. Rows with a non-finite
 * entry are excluded and each spends one of the f; norms do not overflow. Rows not averaged are
 * excluded. Coordinates depend on the seed and the step alone.
 *
 * <p>Guarantee: the output is no longer than the longest honest row. Its direction is not bounded.
 *
 * <p>Inputs are not modified; parallel over rows and blocks of columns, one call at a time. Cost:
 * 4·n·d operations, two readings of n·d floats and one of a tenth.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came or S₁ ∩ S₂ is empty;
 * {@link IllegalArgumentException} if {@code out} does not fit or is a row.
 *
 * <p>Paper: Xu, Huang, Song, Lan, Byzantine-Robust Federated Learning through Collaborative
 * Malicious Gradient Filtering, ICDCS 2022.
 */
@Plugin(
    name = "signguard",
    summary = "clipped mean of the proposals of usual norm and usual signs",
    paper = "Xu et al. 2022, Collaborative Malicious Gradient Filtering, ICDCS")
@Requires(perF = 2, plus = 1)
public final class Signguard implements Aggregator {
  private static final double SHORTEST = 0.1;
  private static final double LONGEST = 3;

  private final FiniteRows rows;
  private final ColumnSample columns = new ColumnSample();
  private final Seed seed;

  /**
   * @param cohort n ≥ 2f + 1
   */
  public Signguard(Cohort cohort, Seed seed) {
    this.rows = new FiniteRows(Signguard.class, cohort);
    this.seed = seed;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    NormMedian lengths = new NormMedian(rows.selectByNorm(proposals));
    int d = proposals.dimension();
    int[] some =
        columns.draw(
            seed.derive("signguard", proposals.step()).random(), d, ColumnBlocks.count(d, 10));
    boolean[] usual = TwoMeans.majority(signs(rows.all(), some));
    int[] kept =
        IntStream.range(0, rows.count())
            .filter(i -> usual[i])
            .filter(i -> lengths.norm(i) >= SHORTEST * lengths.median())
            .filter(i -> lengths.norm(i) <= LONGEST * lengths.median())
            .toArray();
    rows.keep(kept, () -> lengths.clippedMean(kept));
    if (kept.length == 0) {
      throw new NotEnoughProposalsException(
          "signguard: no proposal has both usual norm and usual signs, n=" + rows.count());
    }
    WeightedSums.sum(lengths.clippedMean(kept), rows.select(kept), out);
  }

  /** Shares of positive, zero and negative values in some of the columns. */
  private static double[][] signs(float[][] rows, int[] columns) {
    double[][] shares = new double[rows.length][3];
    ColumnBlocks.forEach(
        rows.length, 1, (from, to, block) -> signs(rows[from], columns, shares[from]));
    return shares;
  }

  private static void signs(float[] row, int[] columns, double[] shares) {
    int positive = 0;
    int negative = 0;
    for (int column : columns) {
      positive += row[column] > 0 ? 1 : 0;
      negative += row[column] < 0 ? 1 : 0;
    }
    double all = Math.max(1, columns.length);
    shares[0] = positive / all;
    shares[1] = (columns.length - positive - negative) / all;
    shares[2] = negative / all;
  }
}
