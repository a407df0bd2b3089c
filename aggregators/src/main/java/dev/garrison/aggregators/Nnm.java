package dev.garrison.aggregators;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.algorithms.RowGroups;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.MixingTiles;
import dev.garrison.aggregators.kernels.RowMixtures;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Plugin;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Nearest neighbour mixing: every row becomes the mean of the rows nearest to it.
 *
 * <p>Shapes: n rows of length d in, n out. Formula: y_i = mean of the n − f rows of least ‖x_i −
 * x_j‖₂, x_i itself the first of them, summed in the order of the workers; from 64 rows on, in
 * chunks that the means share.
 *
 * <p>Requirement: n ≥ f + 1. Ties: the lowest worker id. Non-finite values: a row that has one is
 * passed on itself, has no part in the others and spends one of the f; with g of them, the means
 * are of n − g − max(0, f − g) rows. Distances that overflow a float are measured in double;
 * distances below 1e-19 per coordinate count as zero; finite rows give finite means.
 *
 * <p>Guarantee: each honest row moves by at most Δ.
 *
 * <p>Inputs are not modified: the mixed rows are this object's own, valid until the next call.
 * Parallel over blocks of columns, one call at a time. Cost: 3·d·n(n − 1)/2 operations for
 * distances, at most n²·d additions from cache, two readings and one writing of n·d floats; memory
 * for n rows, kept. Rows with the same neighbours share one mean. Before a median or a trimmed
 * mean, a {@link Pipeline} mixes in cache and needs no such memory.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came.
 *
 * <p>Paper: Allouah, Farhadkhani, Guerraoui, Gupta, Pinot, Stephan, Fixing by Mixing: A Recipe for
 * Optimal Byzantine ML under Heterogeneity, AISTATS 2023.
 */
@Plugin(
    name = "nnm",
    summary = "every proposal becomes the mean of the n-f proposals nearest to it",
    paper = "Allouah et al. 2023, Fixing by Mixing, AISTATS")
@Requires(perF = 1, plus = 1)
@RotationEquivariant
@KeepsOutliers(onlyAtZeroF = true)
@FillsRows
public final class Nnm extends MixingStep {

  /** Fewer find their neighbours faster than another thread wakes. */
  private static final int ROWS_PER_THREAD = 50;

  private final Requirement requirement = Requirement.of(Nnm.class);
  private final int declaredF;
  private final StepDistances distances = new StepDistances();
  private final GroupMeans means = new GroupMeans();
  private final MixingTiles tiles = new MixingTiles();
  private float[][] own = {};

  /**
   * @param cohort n ≥ f + 1
   */
  public Nnm(Cohort cohort) {
    requirement.check(cohort);
    this.declaredF = cohort.f();
  }

  @Override
  public Proposals apply(Proposals proposals) {
    int[][] groups = groups(proposals);
    Row[] rows = proposals.handles();
    Row[] mixed =
        proposals.space().isHeap()
            ? mixOnHeap(proposals, RowGroups.rows(proposals.rows(), groups))
            : mixOnDevice(rows, groups);
    return proposals
        .withHandles(mixed)
        .madeOf(proposals, weights -> Influence.throughMeans(rows, groups, weights));
  }

  private Row[] mixOnDevice(Row[] rows, int[][] groups) {
    List<List<Integer>> distinct =
        IntStream.range(0, rows.length)
            .filter(distances::isFinite)
            .mapToObj(i -> Ints.asList(groups[i]))
            .distinct()
            .toList();
    Row[] ofDistinct =
        means.ofFiniteRows(rows, distinct.stream().map(Ints::toArray).toArray(int[][]::new));
    Row[] mixed = new Row[rows.length];
    Arrays.setAll(
        mixed,
        i ->
            distances.isFinite(i) ? ofDistinct[distinct.indexOf(Ints.asList(groups[i]))] : rows[i]);
    return mixed;
  }

  private Row[] mixOnHeap(Proposals proposals, float[][][] groups) {
    int[] first = RowMixtures.firstOfEach(groups);
    reserve(groups.length, proposals.dimension());
    int[] mixed =
        IntStream.range(0, groups.length)
            .filter(i -> first[i] == i && distances.isFinite(i))
            .toArray();
    tiles.means(
        proposals.rows(),
        IntStream.of(mixed).mapToObj(i -> groups[i]).toArray(float[][][]::new),
        IntStream.of(mixed).mapToObj(i -> own[i]).toArray(float[][]::new));
    return IntStream.range(0, groups.length)
        .mapToObj(i -> Row.of(distances.isFinite(i) ? own[first[i]] : proposals.row(i)))
        .toArray(Row[]::new);
  }

  @Override
  int[][] groups(Proposals proposals) {
    int n = proposals.count();
    distances.measure(proposals);
    int finite = (int) IntStream.range(0, n).filter(distances::isFinite).count();
    int f = Math.max(0, declaredF - (n - finite));
    requirement.checkStep(finite, f);
    int[][] groups = new int[n][];
    ColumnBlocks.forEach(
        n,
        ROWS_PER_THREAD,
        (from, to, block) -> {
          for (int i = from; i < to; i++) {
            groups[i] = distances.isFinite(i) ? nearest(i, finite - f) : new int[] {i};
          }
        });
    return groups;
  }

  @Override
  boolean sawOnlyFinite() {
    return IntStream.range(0, distances.count()).allMatch(distances::isFinite);
  }

  /** The {@code m} finite rows nearest row i, in the order of the workers. */
  private int[] nearest(int i, int m) {
    double[] squared = new double[distances.count()];
    for (int j = 0; j < squared.length; j++) {
      // Less than any distance: a row is its own neighbour whatever copies of it there are
      squared[j] =
          j == i ? -1 : distances.isFinite(j) ? distances.squared(i, j) : Double.POSITIVE_INFINITY;
    }
    double[] sorted = squared.clone();
    Arrays.sort(sorted);
    double farthest = sorted[m - 1];
    int ties = m - Doubles.indexOf(sorted, farthest);
    int[] nearest = new int[m];
    for (int j = 0, taken = 0; taken < m; j++) {
      if (squared[j] < farthest || (squared[j] == farthest && ties-- > 0)) {
        nearest[taken++] = j;
      }
    }
    return nearest;
  }

  private void reserve(int n, int d) {
    if (own.length < n || own[0].length != d) {
      own = new float[n][d];
    }
  }
}
