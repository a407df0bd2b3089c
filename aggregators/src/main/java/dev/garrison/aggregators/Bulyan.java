package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.BulyanSelection;
import dev.garrison.aggregators.algorithms.RowGroups;
import dev.garrison.aggregators.kernels.RowMixtures;
import dev.garrison.aggregators.space.ColumnSorters;
import dev.garrison.aggregators.space.ColumnStatistic;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/**
 * A selection of rows by Krum, combined coordinate by coordinate near their median.
 *
 * <p>Shapes: n rows of length d in, one out. Formula, variant {@code paper}: θ = n − 2f times, move
 * the row of least Krum score among the r remaining (with max(1, r − f − 2) neighbours) to the
 * selection; then per coordinate the mean of the β = θ − 2f selected values nearest the selection's
 * median. Variant {@code multi-krum}, AggregaThor's: θ = n − 2f − 2 rounds; round t gives the mean
 * of the n − f − 2 − t rows of least score, then the best row goes and its distances leave the
 * scores of those that counted it; the θ means are combined as above, with β = θ − 2f; of an even
 * number of means the median is the greater middle one, as in AggregaThor's kernel.
 *
 * <p>Requirement: n ≥ 4f + 3. Ties: the lowest worker id; among values equally near the median the
 * lesser, distances compared in float. Rows with a non-finite entry are excluded and each spends
 * one of the f; distances that overflow a float are measured in double; differences below 1e-19
 * lose digits in their squares and below 1e-23 count as zero. Rows that nothing was taken from are
 * excluded.
 *
 * <p>Guarantee: in the variant {@code paper}, each coordinate leaves the range of the honest values
 * by at most its width.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. Cost: 3·d·n(n −
 * 1)/2 operations for distances, a sorting network over θ rows, for {@code multi-krum} also Σ_t (n
 * − f − 2 − t)·d additions; two readings of n·d floats.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came; {@link
 * IllegalArgumentException} if {@code out} does not fit or is a row.
 *
 * <p>Paper: El Mhamdi, Guerraoui, Rouault, The Hidden Vulnerability of Distributed Learning in
 * Byzantium, ICML 2018; the variant: AggregaThor, MLSys 2019.
 */
@Plugin(
    name = "bulyan",
    aliases = {"bulyan-co", "bulyan-py"},
    summary =
        "proposals selected by repeated Krum, then the mean of the values nearest their median",
    paper = "El Mhamdi et al. 2018, The Hidden Vulnerability of Distributed Learning, ICML")
@Requires(perF = 4, plus = 3)
@NeedsDenseRows
@Traits(Traits.Trait.REFUSES_SPARSE_ROWS)
public final class Bulyan implements RowRule {
  /** Whose Bulyan. */
  public enum Variant {
    /** One row per round, scores over the rows that remain. */
    PAPER,
    /** A mean of rows per round, as in AggregaThor. */
    MULTI_KRUM
  }

  private final MeasuredRows rows;
  private final Variant variant;
  private final GroupMeans means = new GroupMeans();
  private final RowMixtures mixtures =
      new RowMixtures(ColumnSorters.of(ColumnStatistic.NEAR_UPPER_MEDIAN));

  /**
   * @param cohort n ≥ 4f + 3
   * @param variant whose
   */
  public Bulyan(
      Cohort cohort,
      @Arg(
              name = "variant",
              value = "paper",
              help =
                  "paper: one proposal a round; multi-krum: a mean of proposals a round, as AggregaThor")
          Variant variant) {
    this.rows = new MeasuredRows(Bulyan.class, cohort);
    this.variant = variant;
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    rows.measure(proposals);
    int f = rows.f();
    RowSpace space = proposals.space();
    if (variant == Variant.PAPER) {
      int[] selection = BulyanSelection.paper(rows.count(), f, rows::squaredDistance);
      rows.keep(
          selection,
          () -> ColumnInfluence.NEAR_MEDIAN.of(rows.handles(selection), 2 * f, proposals.step()));
      space.columns(ColumnStatistic.NEAR_MEDIAN, rows.handles(selection), 2 * f, out);
    } else {
      int[][] rounds = BulyanSelection.multiKrum(rows.count(), f, rows::squaredDistance);
      rows.excludeAllBut(Arrays.stream(rounds).flatMapToInt(Arrays::stream).toArray());
      if (space.isHeap()) {
        mixtures.combine(RowGroups.rows(rows.all(), rounds), 2 * f, out.values());
      } else {
        space.columns(
            ColumnStatistic.NEAR_UPPER_MEDIAN,
            means.ofFiniteRows(rows.handles(), rounds),
            2 * f,
            out);
      }
      rows.weigh(() ->
          ColumnInfluence.NEAR_UPPER_MEDIAN.ofMeans(
              rows.handles(), rounds, 2 * f, proposals.step()));
    }
  }

  @Override
  public void select(Proposals proposals, float[] scratch) {
    if (variant == Variant.PAPER) {
      rows.measure(proposals);
      rows.excludeAllBut(BulyanSelection.paper(rows.count(), rows.f(), rows::squaredDistance));
    } else {
      aggregate(proposals, scratch);
    }
  }
}
