package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.AverageLinkage;
import dev.garrison.aggregators.algorithms.NormMedian;
import dev.garrison.aggregators.kernels.RowGram;
import dev.garrison.aggregators.kernels.WeightedSums;
import dev.garrison.core.Plugin;

/**
 * Clipped clustering: the mean of the larger of two clusters of rows that point in similar
 * directions, each row clipped to the median norm.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: M = the median of the ‖x_i‖; rows are
 * clustered by cosine distance 1 − x_i·x_j/(‖x_i‖‖x_j‖) with average linkage until two clusters are
 * left ({@link AverageLinkage}); the output is the mean over the larger of x_i · min(1, M/‖x_i‖). A
 * row of zeros is 1 away from every other. (The authors clip to the median of all past norms.)
 *
 * <p>Requirement: n ≥ 2f + 1. Ties: the pair of clusters, or the cluster, with the lowest worker
 * id. Rows with a non-finite entry are excluded and each spends one of the f; inner products are
 * made in double and do not overflow. Rows not averaged are excluded.
 *
 * <p>Guarantee: the output is no longer than the longest honest row. Its direction is not bounded.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. Cost: d·n(n + 1)
 * + 2·n·d operations, two readings of n·d floats; n³ for the clusters.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came; {@link
 * IllegalArgumentException} if {@code out} does not fit or is a row.
 *
 * <p>Paper: Li, Ngai, Voigt, An Experimental Study of Byzantine-Robust Aggregation Schemes in
 * Federated Learning, IEEE Transactions on Big Data, 2023.
 */
@Plugin(
    name = "clustering",
    aliases = "clipped-clustering",
    summary = "clipped mean of the larger of two clusters by direction",
    paper =
        "Li et al. 2023, An Experimental Study of Byzantine-Robust Aggregation Schemes, IEEE TBD")
@Requires(perF = 2, plus = 1)
@RotationEquivariant
public final class Clustering implements Aggregator {
  private final FiniteRows rows;
  private final RowGram gram = new RowGram();

  /**
   * @param cohort n ≥ 2f + 1
   */
  public Clustering(Cohort cohort) {
    this.rows = new FiniteRows(Clustering.class, cohort);
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    NormMedian lengths = new NormMedian(rows.selectByNorm(proposals, gram));
    int n = rows.count();
    double[][] distances = new double[n][n];
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < n; j++) {
        distances[i][j] = i == j ? 0 : 1 - gram.cosine(rows.index(i), rows.index(j));
      }
    }
    int[] larger = AverageLinkage.larger(distances);
    rows.keep(larger, () -> lengths.clippedMean(larger));
    WeightedSums.sum(lengths.clippedMean(larger), rows.select(larger), out);
  }
}
