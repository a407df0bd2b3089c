package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.RowGroups;
import dev.garrison.aggregators.kernels.RowMixtures;
import dev.garrison.aggregators.space.ColumnSorters;
import dev.garrison.aggregators.space.ColumnStatistic;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.core.marks.Caution;
import java.util.OptionalInt;

/**
 * The median, at each coordinate, of the means of random groups of rows.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: the rows are shuffled, afresh at every step,
 * and cut into k groups whose sizes differ by at most one; per coordinate the median of the groups'
 * means, each summed in the order of the workers.
 *
 * <p>Requirement: n ≥ 2f + 1 and 2f + 1 ≤ k ≤ n; at a step with fewer than k rows each is its own
 * group. Non-finite values are ignored at their coordinate of their group, and a group without a
 * finite value there; without any the result is 0. Ties do not matter. No row is excluded.
 *
 * <p>Guarantee: each coordinate lies between the least and the greatest honest value.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. The shuffle is a
 * function of the seed, the step and the number of rows. Cost: n·d additions, a sorting network
 * over k means, one reading of n·d floats.
 *
 * <p>Errors: {@link IllegalArgumentException} if k does not go with n and f, or {@code out} does
 * not fit or is a row; {@link NotEnoughProposalsException} if too few rows came.
 *
 * <p>Paper: Chen, Su, Xu, Distributed Statistical Machine Learning in Adversarial Settings, 2017,
 * of which this is the coordinate-wise variant.
 */
@Plugin(
    name = "median-of-means",
    summary = "median at each coordinate of the means of random groups of proposals",
    paper = "Chen et al. 2017, Distributed Statistical Machine Learning in Adversarial Settings")
@Requires(perF = 2, plus = 1)
@CoordinateWise
@Caution(
    unlessChanged = "buckets",
    value =
        "With the default of 2f + 1 groups, attackers can spoil nearly half of them, and the"
            + " median becomes the most extreme honest mean. Simple attacks like reverse can then"
            + " cost much accuracy; take more buckets, or median.")
@SkipsNan
@Traits(Traits.Trait.REFUSES_SPARSE_ROWS)
public final class MedianOfMeans implements RowRule {
  private final Requirement requirement = Requirement.of(MedianOfMeans.class);
  private final int f;
  private final int buckets;
  private final Seed seed;
  private final RowMixtures mixtures =
      RowMixtures.ofFinite(ColumnSorters.of(ColumnStatistic.MEDIAN));
  private final GroupMeans means = new GroupMeans();

  /**
   * @param cohort n ≥ 2f + 1
   * @param buckets number of groups, the least when empty
   * @param seed of the shuffles
   */
  public MedianOfMeans(
      Cohort cohort,
      @Arg(name = "buckets", min = 1, help = "number of groups; 2f + 1 when not given")
          OptionalInt buckets,
      Seed seed) {
    requirement.check(cohort);
    int least = 2 * cohort.f() + 1;
    this.f = cohort.f();
    this.buckets = buckets.orElse(least);
    this.seed = seed;
    if (this.buckets < least || this.buckets > cohort.n()) {
      throw new IllegalArgumentException(
          "median-of-means: needs 2f + 1 = %d <= buckets <= n = %d, got buckets=%d"
              .formatted(least, cohort.n(), this.buckets));
    }
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    requirement.checkStep(proposals.count(), f);
    int n = proposals.count();
    int[][] groups =
        RowGroups.shuffled(
            n, seed.derive("median-of-means", proposals.step()), Math.min(buckets, n));
    if (proposals.space().isHeap()) {
      mixtures.combine(RowGroups.rows(proposals.rows(), groups), f, out.values());
    } else {
      proposals
          .space()
          .columns(ColumnStatistic.MEDIAN, means.of(proposals, groups).handles(), f, out);
    }
    proposals.weigh(
        () -> ColumnInfluence.MEDIAN.ofMeans(proposals.handles(), groups, f, proposals.step()));
  }
}
