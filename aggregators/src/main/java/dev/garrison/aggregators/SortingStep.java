package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.RowGroups;
import dev.garrison.aggregators.kernels.ColumnSorter;
import dev.garrison.aggregators.kernels.RowMixtures;
import dev.garrison.aggregators.kernels.WeightedSorter;
import dev.garrison.aggregators.space.ColumnSorters;
import dev.garrison.aggregators.space.ColumnStatistic;
import dev.garrison.aggregators.space.Row;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * One step of a rule that sorts the values at each coordinate: checks, then {@link ColumnSorter}.
 * One call at a time.
 */
final class SortingStep {
  private final Requirement requirement;
  private final int f;
  private final IntUnaryOperator trimmed;
  private final ColumnStatistic statistic;
  private final ColumnInfluence influence;
  private final ColumnSorter sorter;
  private final RowMixtures mixtures;
  private final Weights weights;
  private final WeightLimit limit;
  private final WeightedSorter weighted;

  /**
   * @param rule class of the rule, for its name and requirement
   * @param statistic is made of the sorted values
   * @throws IllegalArgumentException if the cohort does not meet the requirement
   */
  SortingStep(Class<?> rule, Cohort cohort, ColumnStatistic statistic) {
    // With equal weights the weighted combiner is never called
    this(
        rule,
        cohort,
        statistic,
        Weights.equal(),
        (sorted, heaviest, out, at) -> {},
        rows -> cohort.f());
  }

  /**
   * @param weights of the workers
   * @param weighted takes the statistic's place where the weights differ
   * @param trimmed gives the f that the combiners get at a step with that many rows
   * @throws IllegalArgumentException if the cohort or the weights do not meet the requirement
   */
  SortingStep(
      Class<?> rule,
      Cohort cohort,
      ColumnStatistic statistic,
      Weights weights,
      WeightedSorter.Combiner weighted,
      IntUnaryOperator trimmed) {
    this.requirement = Requirement.of(rule).check(cohort);
    this.f = cohort.f();
    this.trimmed = trimmed;
    this.statistic = statistic;
    this.influence = ColumnInfluence.under(statistic);
    this.sorter = ColumnSorters.of(statistic);
    this.mixtures = new RowMixtures(sorter);
    this.weights = weights;
    int most = Math.max(f, trimmed.applyAsInt(cohort.n()));
    this.limit = new WeightLimit(requirement.rule(), new Cohort(cohort.n(), most), weights);
    this.weighted = new WeightedSorter(weighted);
  }

  /** {@link Aggregator#aggregate}. */
  void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    check(proposals.count());
    proposals.weigh(() -> influence(proposals));
    int cut = trimmed.applyAsInt(proposals.count());
    if (weights.isEqual() && proposals.space().isHeap()) {
      sorter.combine(proposals.rows(), cut, out.values());
    } else if (weights.isEqual()) {
      proposals.space().columns(statistic, proposals.handles(), cut, out);
    } else {
      limit.checkStep(
          IntStream.range(0, proposals.count()).map(proposals::worker).toArray(), Math.max(f, cut));
      float[] result = out.space().isHeap() ? out.values() : new float[out.dimension()];
      weighted.combine(proposals.rows(), weights.ofRows(proposals), cut, result);
      Row.of(result).copyTo(out);
    }
  }

  /** Throws if that many rows are too few. */
  void check(int rows) {
    requirement.checkStep(rows, f);
  }

  boolean isWeighted() {
    return !weights.isEqual();
  }

  /**
   * The same for the means of groups, which are never whole. Without weights only, and after {@link
   * #check}.
   *
   * @param rows those that the groups are taken from
   * @param finite whether all their rows are known to be finite
   */
  void aggregate(float[][] rows, int[][] members, boolean finite, float[] out) {
    float[][][] groups = RowGroups.rows(rows, members);
    int cut = trimmed.applyAsInt(groups.length);
    if (finite) {
      mixtures.combineFinite(rows, groups, cut, out);
    } else {
      mixtures.combine(rows, groups, cut, out);
    }
  }

  /** The weight of each row in the result. */
  double[] influence(Proposals proposals) {
    double[] widths = Arrays.stream(weights.ofRows(proposals)).asDoubleStream().toArray();
    return influence.of(
        proposals.handles(), widths, trimmed.applyAsInt(proposals.count()), proposals.step());
  }

  /** Notes the weight of each row in the result for the means of groups. */
  void weigh(Proposals proposals, int[][] groups) {
    proposals.weigh(() ->
        influence.ofMeans(
            proposals.handles(), groups, trimmed.applyAsInt(groups.length), proposals.step()));
  }
}
