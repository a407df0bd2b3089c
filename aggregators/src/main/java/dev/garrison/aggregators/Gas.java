package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.KrumScores;
import dev.garrison.aggregators.algorithms.Shuffles;
import dev.garrison.aggregators.kernels.CentreDistances;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.PieceDistances;
import dev.garrison.aggregators.kernels.Spares;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Gradient splitting: another rule judges the rows piece by piece.
 *
 * <p>Shapes: n rows of length d. Formula: the coordinates are shuffled and cut into pieces of
 * ⌈d/p⌉. A row's score is the sum over the pieces of its distance to that rule's result. The result
 * is the mean of the n − f rows with the lowest scores.
 *
 * <p>Requirement: n ≥ 2f + 1, and the other rule's. Ties: the lowest worker id. A row that is not
 * finite is excluded and spends one of the f; too few others give a {@link
 * NotEnoughProposalsException}.
 *
 * <p>Guarantee: none is proved. It depends on the other rule.
 *
 * <p>Inputs are not modified. One call at a time. Cost: that of the other rule, and n·d scattered
 * readings, in parallel over the rows. Up to p = 4,096, a median or a trimmed mean needs no pieces,
 * so it runs once and the rows are read in order.
 *
 * <p>Paper: Liu et al. 2023, Byzantine-Robust Learning on Heterogeneous Data via Gradient
 * Splitting, ICML.
 */
@Plugin(
    name = "gas",
    summary = "mean of the n-f proposals nearest to another rule's results on random pieces",
    paper =
        "Liu et al. 2023, Byzantine-Robust Learning on Heterogeneous Data via Gradient Splitting, ICML")
@Requires(perF = 2, plus = 1)
public final class Gas implements Aggregator {
  /** Columns that are gathered at a time, so that a row stays in a cache for many pieces. */
  private static final int GATHERED = 1 << 16;

  private static final Spares<Scratch> SPARES = new Spares<>(Scratch::new);

  private final FiniteRows rows;
  private final List<Aggregator> rules;
  private final int pieces;
  private final Seed seed;
  private int[] order = {};

  /** The other rule must have no memory. */
  public Gas(
      Cohort cohort,
      Seed seed,
      PluginRegistry registry,
      @Arg(name = "rule", value = "median", help = "rule for each piece") PluginSpec rule,
      @Arg(name = "p", value = "1000", min = 1, help = "number of pieces") int pieces) {
    this.rows = new FiniteRows(Gas.class, cohort);
    // Shuffled pieces have no layers
    this.rules =
        InnerRule.byRowsLeftOut(
            "gas",
            rule,
            RuleContext.of(registry, cohort, seed.derive("rule"))
                .withRanges(ParameterRanges.whole()));
    this.pieces = pieces;
    this.seed = seed;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    rows.selectFinite(proposals);
    if (order.length != out.length) {
      order = new int[out.length];
    }
    Arrays.setAll(order, c -> c);
    Shuffles.shuffle(order, 0, order.length, seed.derive("gas", proposals.step()).random());
    int[] kept =
        KrumScores.least(
            scores(
                proposals.only(IntStream.range(0, rows.count()).map(rows::index).toArray()), out),
            rows.count() - rows.f());
    rows.mean(kept, Row.of(out));
  }

  /** The vector is scratch. */
  private double[] scores(Proposals finite, float[] centre) {
    Aggregator rule = rules.get(rules.size() - 1 - rows.f());
    int length = Math.max(0, order.length - 1) / pieces + 1;
    if (rule instanceof SortingRule && pieces <= PieceDistances.MAXIMUM_PIECES) {
      RuleCalls.aggregate(rule, finite, centre);
      return SPARES.lend(scratch -> scratch.inPieces.sums(finite.rows(), centre, order, length));
    }
    return SPARES.lend(scratch -> scoresOfGathered(finite, rule, length, scratch));
  }

  private double[] scoresOfGathered(
      Proposals finite, Aggregator rule, int length, Scratch scratch) {
    double[] scores = new double[finite.count()];
    int whole = order.length / length;
    int count = Math.max(1, Math.min(whole, GATHERED / length));
    scratch.whole = scratch.whole.shaped(count, scores.length, length);
    for (int first = 0; first < whole; first += count) {
      addScores(finite, rule, first * length, scratch.whole.first(whole - first), scores);
    }
    if (whole * length < order.length) {
      scratch.rest = scratch.rest.shaped(1, scores.length, order.length - whole * length);
      addScores(finite, rule, whole * length, scratch.rest, scores);
    }
    return scores;
  }

  private static final class Scratch {
    private final PieceDistances inPieces = new PieceDistances();
    private Pieces whole = Pieces.NONE;

    /** The last, shorter piece. */
    private Pieces rest = Pieces.NONE;
  }

  /**
   * @param values pieces × rows × columns
   * @param centre the other rule's result for one piece
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record Pieces(float[][][] values, float[] centre) {
    static final Pieces NONE = new Pieces(new float[0][][], new float[0]);

    /** Returns these if they have that shape, and otherwise new ones. */
    Pieces shaped(int count, int n, int length) {
      return values.length == count && values[0].length == n && centre.length == length
          ? this
          : new Pieces(new float[count][n][length], new float[length]);
    }

    Pieces first(int maximum) {
      return new Pieces(Arrays.copyOf(values, Math.min(values.length, maximum)), centre);
    }
  }

  /**
   * Fills the pieces with the shuffled columns from {@code from} on, and judges one after the
   * other.
   */
  private void addScores(
      Proposals finite, Aggregator rule, int from, Pieces filled, double[] scores) {
    float[][][] some = filled.values();
    float[] centre = filled.centre();
    int length = centre.length;
    ColumnBlocks.forEach(
        scores.length,
        1,
        (i, next, block) -> {
          float[] row = finite.row(i);
          for (int p = 0; p < some.length; p++) {
            float[] piece = some[p][i];
            for (int k = 0, at = from + p * length; k < length; k++) {
              piece[k] = row[order[at + k]];
            }
          }
        });
    for (float[][] piece : some) {
      RuleCalls.aggregate(rule, finite.withRows(piece), centre);
      double[] squared = CentreDistances.squared(piece, centre);
      for (int i = 0; i < scores.length; i++) {
        scores[i] += Math.sqrt(squared[i]);
      }
    }
  }
}
