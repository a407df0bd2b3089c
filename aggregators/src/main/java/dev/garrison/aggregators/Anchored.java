package dev.garrison.aggregators;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.aggregators.space.Term;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.marks.Shorthand;
import dev.garrison.core.state.ForwardingStateful;
import java.util.Arrays;
import java.util.List;

/**
 * A step's robust mean, corrected so that the sum of all results follows the robust mean of the
 * workers' sums. Honest noise cancels in a sum and a steady lie does not, so it suits noisy rows,
 * like private gradients and model deltas.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: the chain A is {@link Winsorize} and {@link
 * Caf}, or without {@code clamp} only the latter. With {@code tempered}, {@link Tempered} replaces
 * caf in step 3, and if n ≤ 3f also in step 1. There it gives no vote to a row that is over three
 * times as far from caf's result as the median row. It clips at the (f + 1)-th greatest norm. Each
 * worker has a balance b_i, which starts at zero and sums its rows less the results. (1) Take m =
 * A(x_i), and the lower median σ of the distances ‖x_i − m‖. (2) Add x_i − m to b_i for each row
 * within 3σ of m. (3) The correction c is A(b_i) / 10 over this step's workers, shortened to at
 * most 0.3σ, and multiplied by their share of all workers heard so far. (4) Subtract c from the
 * balances of step 2, and output m + c. So a row that is absent, not finite or beyond 3σ leaves its
 * sender's balance as it was. With f = 0, the output is the mean.
 *
 * <p>Requirement: n ≥ 2f + 1. Ties do not matter. Rows with a non-finite entry are excluded and
 * each spends one of the f, in both uses of A. If σ² overflows a float, the output is m. A row's
 * reported influence is its weight in m.
 *
 * <p>Guarantee: the output is within 0.3σ of m, and σ is at most the distance from m to the
 * farthest honest row. With {@code tempered}, m is within 5ρ of caf's result, where ρ is the
 * distance from that result to the farthest honest row. Nothing more is proved. A lie passes while
 * its sum stays within the spread of the honest sums, and where workers hold different data, that
 * spread grows with every step. Backdoors can pass. If more than f workers lie in turn, they can
 * steer the whole correction. Under sampling, the correction shrinks with the sample's share.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. Cost: twice the
 * chain's, and 7·n·d operations; a state of d floats for each worker that was ever heard.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came, which leaves the
 * state unchanged; {@link IllegalArgumentException} if {@code out} does not fit or is a row.
 */
@Plugin(
    name = "anchored",
    summary = "winsorize caf, corrected by the same of the workers' sums; for privacy and deltas")
@Requires(perF = 2, plus = 1)
@KeepsOutliers(onlyAtZeroF = true)
@NeedsDenseRows(unless = "clamp:false")
@Traits({Traits.Trait.CLAMPS_BY_ARGUMENT, Traits.Trait.REMEMBERS_ONLY_SUMS})
public final class Anchored implements RowRule, ForwardingStateful {
  /** The share of the gap to the balances' robust mean that one step closes. */
  private static final double GAIN = 0.1;

  /** In units of σ. Without it, liars who move their sums to and fro make training oscillate. */
  private static final double MAX_CORRECTION = 0.3;

  /** In units of σ. A farther row would stay in its sender's balance for good. */
  private static final double MAX_DEVIATION = 3;

  /**
   * Adds a row less the mean to a balance, in place. It subtracts first, so that a long common part
   * of the rows costs the balance no digits.
   */
  private static final Formula BOOKING =
      Formula.of(Term.row(0).plus(Term.row(1).minus(Term.row(2))))
          .withLoop((_, in, out, from, to) -> book(in[0], in[1], in[2], out[0], from, to));

  private final Cohort cohort;
  private final boolean clamp;
  private final FiniteRows rows;
  private final RowRule ofRows;

  /** A second chain, since the first one computes the rows' influence only when it is asked. */
  private final RowRule ofBalances;

  private final WorkerRows balances = new WorkerRows();
  private final OwnRows lags = new OwnRows();

  /**
   * Creates the rule.
   *
   * @param cohort n ≥ 2f + 1
   */
  public Anchored(
      Cohort cohort,
      @Arg(
              name = "clamp",
              value = "true",
              help = "whether to winsorize, which erases a change that at most f workers make")
          boolean clamp,
      @Arg(
              name = "tempered",
              value = "false",
              help =
                  "whether tempered judges the sums in place of caf, and for n <= 3f also the proposals")
          boolean tempered) {
    this.cohort = cohort;
    this.clamp = clamp;
    this.rows = new FiniteRows(Anchored.class, cohort);
    // Among many honest workers, caf leaves less room in a single step
    this.ofRows = chain(cohort, clamp, tempered && cohort.n() <= 3L * cohort.f());
    this.ofBalances = chain(cohort, clamp, tempered);
  }

  /** Creates the rule with {@link Caf}. */
  @Shorthand
  public Anchored(Cohort cohort, boolean clamp) {
    this(cohort, clamp, false);
  }

  private static RowRule chain(Cohort cohort, boolean clamp, boolean tempered) {
    RowRule filter = tempered && cohort.f() > 0 ? new Tempered(cohort, true) : new Caf(cohort);
    return clamp ? new Pipeline(List.of(new Winsorize(cohort)), filter) : filter;
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    rows.selectFinite(proposals);
    ofRows.aggregate(proposals, out);
    if (cohort.f() == 0) {
      return;
    }
    RowSpace space = proposals.space();
    double[] distances = distancesTo(out);
    double sigma = Arrays.stream(distances).sorted().toArray()[(distances.length - 1) / 2];
    if (Double.isInfinite(sigma)) {
      return;
    }

    // A row that is not finite stands in for its balance, and so spends one of the f again
    Row[] present = proposals.handles();
    Row[] booked = new Row[rows.count()];
    int bookings = 0;
    for (int i = 0; i < rows.count(); i++) {
      Row balance = balances.in(space, proposals.worker(rows.index(i)), out.dimension());
      present[rows.index(i)] = balance;
      if (distances[i] <= MAX_DEVIATION * sigma) {
        space.evaluate(BOOKING, new double[0], new Row[] {balance, rows.handle(i), out}, balance);
        booked[bookings++] = balance;
      }
    }

    Row lag = lags.get(0, present[0]);
    float gain = measureLag(proposals.withHandles(present), sigma, lag);
    space.addScaled(gain, lag, out);
    for (int k = 0; k < bookings; k++) {
      space.addScaled(-gain, lag, booked[k]);
    }
  }

  /** Returns each finite row's distance to the mean, or +∞ if its square overflows a float. */
  private double[] distancesTo(Row mean) {
    RowSpace space = rows.handle(0).space();
    if (space.isHeap()) {
      return Arrays.stream(rows.all())
          .mapToDouble(row -> Math.sqrt(Vectors.squaredDistance(row, mean.values())))
          .toArray();
    }
    return Arrays.stream(space.squaredDistances(rows.handles(), mean))
        .map(squared -> squared > Float.MAX_VALUE ? Double.POSITIVE_INFINITY : Math.sqrt(squared))
        .toArray();
  }

  private static void book(
      float[] balance, float[] row, float[] mean, float[] out, int from, int to) {
    for (int c = from; c < to; c++) {
      out[c] = balance[c] + (row[c] - mean[c]);
    }
  }

  /** Sets the lag to the balances' robust mean, and returns the factor that makes it c. */
  private float measureLag(Proposals present, double sigma, Row lag) {
    ofBalances.aggregate(present, lag);
    double length = Math.sqrt(lag.space().squaredNorms(lag)[0]);
    double gain = length > 0 ? Math.min(GAIN, MAX_CORRECTION * sigma / length) : 0;
    // A sample's balances also differ from the others' by chance, which would add noise
    return (float) (gain * rows.count() / balances.count());
  }

  /** Counts the balances, the lag, and the clamped copies that both chains make. */
  @Override
  public long keptVectors(int workers) {
    long copies = clamp ? 2L * cohort.n() : 0;
    return cohort.f() == 0 ? 0 : workers + 1L + copies;
  }

  @Override
  public Object memory() {
    return balances;
  }

  @Override
  public void forget(int worker) {
    balances.forget(worker);
  }
}
