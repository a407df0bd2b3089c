package dev.garrison.aggregators;

import com.google.common.base.Suppliers;
import dev.garrison.aggregators.algorithms.ClampingLoss;
import dev.garrison.aggregators.kernels.ColumnClamp;
import dev.garrison.aggregators.space.ColumnFormulas;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Plugin;
import dev.garrison.core.marks.Internal;
import java.util.Arrays;
import java.util.function.Supplier;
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
 * <p>Guarantee: in each finite row, each coordinate lies between the least and the greatest honest
 * value.
 *
 * <p>Inputs are not modified: the results are this object's own, valid until the next call.
 * Parallel over blocks of columns, one call at a time. Cost: a sorting network, one reading and one
 * writing of n·d floats.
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
@NeedsDenseRows
@Traits(Traits.Trait.BOUNDS_COORDINATES)
public final class Winsorize implements PreAggregator, ClampingStep {
  private final Requirement requirement = Requirement.of(Winsorize.class);
  private final int declaredF;
  private final ColumnClamp columns = new ColumnClamp();
  private final OwnRows own = new OwnRows();

  /** Needs n ≥ 2f + 1. */
  public Winsorize(Cohort cohort) {
    requirement.check(cohort);
    this.declaredF = cohort.f();
  }

  @Internal
  @Override
  public int clamped() {
    return declaredF;
  }

  @Override
  public Proposals apply(Proposals proposals) {
    Row[] rows = proposals.handles();
    // Rows are usually finite, and the heap's clamping notices if they are not
    boolean done =
        proposals.space().isHeap()
            && declaredF > 0
            && rows.length > 2 * declaredF
            && clamp(rows, IntStream.range(0, rows.length).toArray(), declaredF);
    if (!done) {
      boolean[] finite = FiniteRows.find(proposals);
      int[] kept = IntStream.range(0, rows.length).filter(i -> finite[i]).toArray();
      int f = Math.max(0, declaredF - (rows.length - kept.length));
      requirement.checkStep(kept.length, f);
      if (f == 0) {
        return proposals;
      }
      clamp(rows, kept, f);
    }
    return proposals
        .withHandles(rows)
        .tracedTo(proposals, later -> new ClampedInfluence(later, proposals.handles(), rows));
  }

  /** Replaces the rows of these numbers by clamped copies, unless one of them is not finite. */
  private boolean clamp(Row[] rows, int[] kept, int f) {
    Row[] chosen = IntStream.of(kept).mapToObj(i -> rows[i]).toArray(Row[]::new);
    Row[] clamped = own.first(chosen.length, rows[0]);
    RowSpace space = rows[0].space();
    boolean finite = true;
    if (space.isHeap()) {
      finite = columns.clamp(Row.valuesOf(chosen), f, Row.valuesOf(clamped));
    } else {
      space.evaluate(ColumnFormulas.clamp(chosen.length, f), new double[0], chosen, clamped);
    }
    for (int i = 0; finite && i < kept.length; i++) {
      rows[kept[i]] = clamped[i];
    }
    return finite;
  }

  /** Traces the weights of clamped rows back, and subtracts what the clamping removed. */
  private static final class ClampedInfluence implements Influence {
    private final Influence later;
    private final Supplier<double[]> kept;

    /** Takes the weights that later stages gave to the clamped copies of the rows. */
    ClampedInfluence(Influence later, Row[] rows, Row[] clamped) {
      this.later = later;
      kept = Suppliers.memoize(() -> ClampingLoss.keptShares(rows, clamped));
    }

    @Override
    public double[] weights() {
      double[] weights = later.weights();
      return IntStream.range(0, weights.length)
          .mapToDouble(i -> weights[i] * kept.get()[i])
          .toArray();
    }

    @Override
    public double keptShare() {
      double total = Arrays.stream(later.weights()).sum();
      return total > 0 ? later.keptShare() * Arrays.stream(weights()).sum() / total : 0;
    }
  }
}
