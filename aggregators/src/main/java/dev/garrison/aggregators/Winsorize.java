package dev.garrison.aggregators;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.ColumnSorter;
import dev.garrison.aggregators.kernels.SortedColumns;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Plugin;
import java.util.stream.IntStream;

/**
 * Clamps each coordinate of each row between the (f + 1)-th least and greatest value there. A
 * weighted mean of the results lies between honest values in every coordinate.
 *
 * <p>Shapes: n rows of length d in, n out. Formula: per coordinate, with sorted values v_0 ≤ … ≤
 * v_{n−1}, x_i becomes min(max(x_i, v_f), v_{n−f−1}).
 *
 * <p>Requirement: n ≥ 2f + 1; at n = 2f + 1 every row becomes the median. Ties and the workers'
 * weights do not matter. A row with a non-finite value stays as it is and spends one of the f.
 *
 * <p>Inputs are not modified: the results are this object's own, valid until the next call.
 * Parallel over blocks of columns, one call at a time. Cost: a sorting network, three readings and
 * one writing of n·d floats.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came.
 *
 * <p>Paper: Dixon, Simplified Estimation from Censored Normal Samples, 1960.
 */
@Plugin(
    name = "winsorize",
    summary =
        "clamps the f least and f greatest values of each coordinate to the range of the others",
    paper =
        "Dixon 1960, Simplified Estimation from Censored Normal Samples, Annals of Mathematical Statistics")
@Requires(perF = 2, plus = 1)
@KeepsOutliers(onlyAtZeroF = true)
public final class Winsorize implements PreAggregator {
  private final Requirement requirement = Requirement.of(Winsorize.class);
  private final int declaredF;
  private final ColumnSorter sorter = new ColumnSorter(new Bounds());
  private float[] low = {};
  private float[] high = {};
  private float[][] own = {};

  /** Needs n ≥ 2f + 1. */
  public Winsorize(Cohort cohort) {
    requirement.check(cohort);
    this.declaredF = cohort.f();
  }

  @Override
  public Proposals apply(Proposals proposals) {
    float[][] rows = proposals.rows();
    int[] kept = IntStream.range(0, rows.length).filter(i -> Vectors.allFinite(rows[i])).toArray();
    int f = Math.max(0, declaredF - (rows.length - kept.length));
    requirement.checkStep(kept.length, f);
    if (f == 0) {
      return proposals;
    }
    int d = proposals.dimension();
    if (low.length != d || own.length < kept.length) {
      low = new float[d];
      high = new float[d];
      own = new float[rows.length][d];
    }
    float[][] finite = IntStream.of(kept).mapToObj(i -> rows[i]).toArray(float[][]::new);
    sorter.combine(finite, f, low);
    ColumnBlocks.forEach(
        d,
        (from, to, block) -> {
          for (int i = 0; i < finite.length; i++) {
            Vectors.clamp(finite[i], low, high, own[i], from, to);
          }
        });
    for (int i = 0; i < kept.length; i++) {
      rows[kept[i]] = own[i];
    }
    return proposals.withRows(rows).madeOf(proposals, weights -> weights);
  }

  /** Gives the lower bound, and notes the upper one. Of finite rows, {@code at} is the column. */
  private final class Bounds implements ColumnSorter.Combiner {
    @Override
    public void combine(SortedColumns sorted, int f, float[] out, int at) {
      sorted.mean(f, f + 1, out, at);
      sorted.mean(sorted.count() - f - 1, sorted.count() - f, high, at);
    }

    @Override
    public int margin(int n, int f) {
      return f;
    }
  }
}
