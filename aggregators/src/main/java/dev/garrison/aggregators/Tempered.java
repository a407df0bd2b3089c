package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.RowGeometry;
import dev.garrison.aggregators.algorithms.WeightedMedian;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Plugin;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A weighted mean in which {@link Caf} decides only a part of the weight. The rest goes to all
 * rows, and k rows along one line count as √k independent ones. So where nearly half of the workers
 * lie, their copies of one plausible row cannot decide the step. Put a fixed clipping before it.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: 0.3·caf + 0.7·Σ v_i x_i·min(1, C/‖x_i‖) / Σ
 * v_i, where C is the lower median of the norms, and row i has the vote v_i = 1/√(Σ_j cos²(x_i,
 * x_j)). A row of zeros is orthogonal to all others.
 *
 * <p>Requirement: n ≥ 2f + 1. Ties do not matter. Rows with a non-finite entry are excluded and
 * each spends one of the f; norms and distances do not overflow.
 *
 * <p>Guarantee: the output is within 0.3·K + 1.4·(R + b·M) of the honest mean. K is caf's bound, R
 * the greatest distance of an honest row from that mean, M the greatest honest norm, and b = f√n /
 * (f√n + n − f) the liars' greatest share of the votes. This bound is weak: it does not vanish when
 * honest rows agree, and it promises no convergence.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. Cost: caf's, and
 * 2·n·d operations; 2·d more for each pair of rows whose norms differ a hundredfold.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came; {@link
 * IllegalArgumentException} if {@code out} does not fit or is a row.
 */
@Plugin(
    name = "tempered",
    summary = "part caf, part a clipped mean that discounts aligned proposals; for n <= 3f")
@Requires(perF = 2, plus = 1)
@RotationEquivariant
@Traits(Traits.Trait.NEEDS_FIXED_CLIPPING)
public final class Tempered implements RowRule {
  /** The share of the weight that caf decides. */
  private static final double FILTERED_SHARE = 0.3;

  /** A cosine from a distance loses as many digits as the ratio of the two norms has. */
  private static final double MAX_NORM_RATIO = 100;

  /** In median distances from caf's result, the farthest unclipped row that has a vote. */
  private static final double MAX_DEVIATION = 3;

  private final boolean unclipped;
  private final MeasuredRows rows;
  private final RowGeometry geometry = new RowGeometry();

  /**
   * Creates the rule.
   *
   * @param cohort n ≥ 2f + 1
   */
  public Tempered(Cohort cohort) {
    this(cohort, false);
  }

  /**
   * Creates the rule.
   *
   * @param unclipped whether no fixed clipping comes before it, as in {@link Anchored}. Then a row
   *     gets no vote if it is over three times as far from caf's result as the median row, and C is
   *     the (f + 1)-th greatest norm, since a minority's honest rows may be the longer ones.
   */
  Tempered(Cohort cohort, boolean unclipped) {
    this.unclipped = unclipped;
    this.rows = new MeasuredRows(Tempered.class, cohort);
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    boolean full = proposals.count() <= RowGeometry.MAX_FULL_ROWS;
    double[] weights =
        Caf.ofDistances(proposals, rows, geometry, full).weights(rows.count() - 2 * rows.f());
    double[] squaredNorms = proposals.space().squaredNorms(rows.handles());
    double[] lengths = Arrays.stream(squaredNorms).map(Math::sqrt).toArray();
    double limit =
        unclipped
            ? Arrays.stream(lengths).sorted().toArray()[lengths.length - 1 - rows.f()]
            : WeightedMedian.lower(lengths, rows.weights());
    double[] votes = votes(voters(weights), lengths, squaredNorms);
    double allVotes = Arrays.stream(votes).sum();
    for (int i = 0; i < weights.length; i++) {
      double clipping = lengths[i] <= limit ? 1 : limit / lengths[i];
      double voted = votes[i] / allVotes * clipping;
      weights[i] = FILTERED_SHARE * weights[i] + (1 - FILTERED_SHARE) * voted;
    }
    rows.sum(weights, out);
  }

  /** Returns which rows are near enough to the mean with these weights. */
  private boolean[] voters(double[] weights) {
    boolean[] near = new boolean[weights.length];
    if (!unclipped) {
      Arrays.fill(near, true);
      return near;
    }
    double[] distances = new double[weights.length];
    geometry.distances(weights, distances);
    double median = Arrays.stream(distances).sorted().toArray()[(distances.length - 1) / 2];
    for (int i = 0; i < near.length; i++) {
      near[i] = distances[i] <= MAX_DEVIATION * median;
    }
    return near;
  }

  private double[] votes(boolean[] voters, double[] lengths, double[] squaredNorms) {
    double[] alignments = new double[lengths.length];
    Arrays.fill(alignments, 1);
    for (int i = 0; i < lengths.length; i++) {
      for (int j = 0; j < i; j++) {
        if (!voters[i] || !voters[j]) {
          continue;
        }
        double cosine = cosine(i, j, lengths[i], lengths[j], squaredNorms);
        // The guarantee needs this limit, which rounding could exceed
        double squared = Math.min(1, cosine * cosine);
        alignments[i] += squared;
        alignments[j] += squared;
      }
    }
    return IntStream.range(0, voters.length)
        .mapToDouble(i -> voters[i] ? 1 / Math.sqrt(alignments[i]) : 0)
        .toArray();
  }

  private double cosine(int i, int j, double first, double second, double[] squaredNorms) {
    if (first == 0 || second == 0) {
      return 0;
    }
    double squaredDistance = rows.squaredDistance(i, j);
    boolean isAccurate =
        Double.isFinite(squaredDistance)
            && Math.max(first, second) <= MAX_NORM_RATIO * Math.min(first, second);
    double product =
        isAccurate
            ? (squaredNorms[i] + squaredNorms[j] - squaredDistance) / 2
            : rows.handle(i).space().dot(rows.handle(i), rows.handle(j));
    return product / (first * second);
  }
}
