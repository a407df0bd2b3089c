package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Arg;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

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
public final class SavedLabelFlip implements ColludingAttack, TypedStateful {
  private static final double MAX_DEVIATION = 2.6;
  private static final String OF_FLIP = "flip";
  private static final String OF_SUMS = "sums";
  private static final String STEPS = "steps";

  private final long period;
  private final HiddenLabelFlip flip;
  private final HonestSpread spread = new HonestSpread();
  private final Map<String, float[]> sums = new HashMap<>();
  private float[][] averages = {};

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
  public void forge(AdversaryView view, float[][] forged) {
    Proposals honest = view.honest();
    spread.computeMean(honest);
    float[] mean = spread.mean();
    double limit = MAX_DEVIATION * medianDistance(honest, mean);
    if (!Double.isFinite(limit)) {
      System.arraycopy(mean, 0, forged[0], 0, mean.length);
      HonestSpread.copyFirst(forged);
      return;
    }

    steps++;
    if (averages.length != honest.count() || averages[0].length != mean.length) {
      averages = new float[honest.count()][mean.length];
    }
    for (int i = 0; i < averages.length; i++) {
      float[] sum = sumOf(honest.worker(i), mean.length);
      Vectors.axpy(1, honest.row(i), sum);
      Vectors.axpy(-1, mean, sum);
      System.arraycopy(mean, 0, averages[i], 0, mean.length);
      Vectors.axpy(1f / steps, sum, averages[i]);
    }
    KnownDefence forgetful = view.defence().withoutMemory();
    flip.forge(
        new AdversaryView(honest.withRows(averages), view.byzantine(), view.cohort(), forgetful),
        forged);

    boolean saves = honest.step() % period < period / 2;
    for (int k = 0; k < forged.length; k++) {
      float[] sum = sumOf(view.byzantine().asList().get(k), mean.length);
      approach(forged[k], (double) (saves ? -steps : steps), limit, sum);
    }
  }

  private static double medianDistance(Proposals honest, float[] mean) {
    double[] squares =
        IntStream.range(0, honest.count())
            .mapToDouble(i -> Vectors.squaredDistance(honest.row(i), mean))
            .toArray();
    Arrays.sort(squares);
    return Math.sqrt(squares[(squares.length - 1) / 2]);
  }

  private float[] sumOf(int worker, int d) {
    return sums.computeIfAbsent("worker" + worker, name -> new float[d]);
  }

  /** Moves a sum toward factor·(row − μ), and replaces the row by the one that moves it so. */
  private void approach(float[] row, double factor, double limit, float[] sum) {
    float[] mean = spread.mean();
    double squared = 0;
    for (int c = 0; c < row.length; c++) {
      double way = factor * ((double) row[c] - mean[c]) - sum[c];
      squared += way * way;
    }
    double length = Math.sqrt(squared);
    double share = length > limit ? limit / length : 1;
    for (int c = 0; c < row.length; c++) {
      double way = factor * ((double) row[c] - mean[c]) - sum[c];
      float move = (float) (share * way);
      row[c] = mean[c] + move;
      sum[c] += move;
    }
  }

  @Override
  public State save() {
    State all = new State().putAll(OF_FLIP, State.of(flip)).putValue(STEPS, steps);
    sums.forEach((worker, sum) -> all.putVector(OF_SUMS + "/" + worker, sum.clone()));
    return all;
  }

  @Override
  public void load(State state) {
    state.under(OF_FLIP).loadInto(flip);
    steps = state.find(STEPS, Long.class).orElse(0L);
    sums.clear();
    sums.putAll(state.under(OF_SUMS).copy().vectors());
  }
}
