package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.Term;
import dev.garrison.core.Arg;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Aims {@link HiddenLabelFlip} at a defence that judges each worker's sum of rows. The attackers
 * first save room by moving their sums to the helpful side, and then spend it.
 *
 * <p>Formula: with the honest mean μ, each worker has the sum s_i of its x_i − μ over the t steps
 * so far. {@link HiddenLabelFlip} finds a row y among the honest rows μ + s_i / t, against the
 * defence without its memory. An attacker's aim is the sum −t(y − μ) in the first half of each
 * period, and t(y − μ) in the second. It sends μ plus the way from s_i to that aim, shortened to
 * 2.6 times the honest rows' median distance from μ, since {@code anchored} ignores a row beyond 3.
 *
 * <p>If μ or that distance is not finite, the attackers send μ, and no sum changes. Cost: that of
 * the search, and two vectors for each worker.
 */
@Plugin(
    name = "saved-label-flip",
    summary = "saves room in its sum of proposals, and then spends it on flipped labels")
public final class SavedLabelFlip implements RowAttack, TypedStateful {
  private static final double MAX_DEVIATION = 2.6;
  private static final String OF_FLIP = "flip";
  private static final String OF_SUMS = "sums";
  private static final String STEPS = "steps";

  /** From an attacker's sum to its aim, for its row, μ and that sum. */
  private static final Term WAY =
      Term.number(0).times(Term.row(0).wide().minus(Term.row(1))).minus(Term.row(2));

  private static final Term MOVE = Term.number(1).times(WAY).narrow();
  private static final Formula SQUARED_WAY = Formula.of(WAY.squared());

  /** The row and the sum after a share of the way. */
  private static final Formula MOVED = Formula.of(Term.row(1).plus(MOVE), Term.row(2).plus(MOVE));

  private final long period;
  private final HiddenLabelFlip flip;
  private final HonestSpread spread = new HonestSpread();
  private final Map<String, KeptRow> sums = new HashMap<>();
  private final OwnRows own = new OwnRows();

  /** The t of the formula, as a checkpoint keeps it. */
  private long steps;

  /** Needs a classification. */
  public SavedLabelFlip(
      KnownModel model,
      DataShape shape,
      @Arg(
              name = "period",
              value = "200",
              min = 1,
              help = "steps of saving and spending; give the run's length, as the red team does")
          long period,
      @Arg(
              name = "evaluations",
              value = "20",
              min = 1,
              help = "how many proposals a search tries at each step")
          int evaluations) {
    this.period = period;
    this.flip = new HiddenLabelFlip(model, shape, new Steering(evaluations, false));
  }

  @Override
  public void forge(AdversaryView view, Row[] forged) {
    Proposals honest = view.honest();
    Row mean = spread.computeMean(honest);
    double limit = MAX_DEVIATION * medianDistance(honest, mean);
    if (!Double.isFinite(limit)) {
      mean.copyTo(forged[0]);
      ForgedRows.copyFirst(forged);
      return;
    }

    steps++;
    Row[] averages = own.first(honest.count(), mean);
    for (int i = 0; i < averages.length; i++) {
      Row sum = sumOf(honest.worker(i), mean);
      RowArithmetic.add(1, honest.handle(i), sum);
      RowArithmetic.add(-1, mean, sum);
      mean.copyTo(averages[i]);
      RowArithmetic.add(1f / steps, sum, averages[i]);
    }
    KnownDefence forgetful = view.defence().withoutMemory();
    flip.forge(
        new AdversaryView(honest.withHandles(averages), view.byzantine(), view.cohort(), forgetful),
        forged);

    boolean saves = honest.step() % period < period / 2;
    for (int k = 0; k < forged.length; k++) {
      Row sum = sumOf(view.byzantine().asList().get(k), mean);
      approach(forged[k], (double) (saves ? -steps : steps), limit, sum);
    }
  }

  private static double medianDistance(Proposals honest, Row mean) {
    double[] distances = RowArithmetic.distances(mean, honest.handles());
    Arrays.sort(distances);
    return distances[(distances.length - 1) / 2];
  }

  private Row sumOf(int worker, Row like) {
    return sums.computeIfAbsent("worker" + worker, name -> new KeptRow()).like(like);
  }

  /** Moves a sum toward factor·(row − μ), and replaces the row by the one that moves it so. */
  private void approach(Row row, double factor, double limit, Row sum) {
    Row[] rows = {row, spread.meanRow(), sum};
    double squared =
        row.space().isHeap()
            ? squaredWay(factor, row.values(), spread.mean(), sum.values())
            : row.space().totals(SQUARED_WAY, new double[] {factor}, rows)[0];
    double length = Math.sqrt(squared);
    double share = length > limit ? limit / length : 1;
    row.space().evaluate(MOVED, new double[] {factor, share}, rows, row, sum);
  }

  /** Adds from the first column to the last. Sums of blocks would round in another way. */
  private static double squaredWay(double factor, float[] row, float[] mean, float[] sum) {
    double squared = 0;
    for (int c = 0; c < row.length; c++) {
      double way = factor * ((double) row[c] - mean[c]) - sum[c];
      squared += way * way;
    }
    return squared;
  }

  @Override
  public State save() {
    State all = new State().putAll(OF_FLIP, State.of(flip)).putValue(STEPS, steps);
    sums.forEach((worker, sum) -> all.putVector(OF_SUMS + "/" + worker, sum.save()));
    return all;
  }

  @Override
  public void load(State state) {
    state.under(OF_FLIP).loadInto(flip);
    steps = state.find(STEPS, Long.class).orElse(0L);
    sums.clear();
    Map<String, float[]> saved = state.under(OF_SUMS).vectors();
    for (String worker : saved.keySet()) {
      sums.computeIfAbsent(worker, name -> new KeptRow()).load(saved, worker);
    }
  }
}
