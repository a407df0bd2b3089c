package dev.garrison.aggregators;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.math.Stats;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Floats;
import dev.garrison.aggregators.algorithms.GapStatistic;
import dev.garrison.aggregators.algorithms.HessianEstimate;
import dev.garrison.aggregators.kernels.PredictionErrors;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Leaves out workers whose proposals do not change as gradients would.
 *
 * <p>Shapes: n rows of length d. Formula: a row is predicted as its worker's last one plus B(θ_t −
 * θ_{t−1}), with B by L-BFGS. A worker's score is its share of all prediction errors, averaged over
 * a window. If the scores form two clusters and the upper has at most f rows, another rule gets
 * only the lower.
 *
 * <p>Requirement: n ≥ 2f + 1, and the other rule's. As published, the rows left out count as
 * Byzantine; a false alarm thus weakens the other rule. A row that is not finite is excluded and
 * spends one of the f; too few others give a {@link NotEnoughProposalsException}.
 *
 * <p>Guarantee: none of its own. A false alarm also weakens the other rule's guarantee.
 *
 * <p>Inputs are not modified. One call at a time. Cost: (n + pairs)·d beside the other rule; a
 * state of (n + 2·pairs + 2)·d floats.
 *
 * <p>Paper: Zhang et al. 2022, FLDetector, KDD.
 */
@Plugin(
    name = "fldetector",
    summary = "another rule, without the workers whose proposals are hard to predict; no guarantee",
    paper = "Zhang et al. 2022, FLDetector, KDD")
@Requires(perF = 2, plus = 1)
@Traits(Traits.Trait.EXPECTS_EVERY_WORKER)
public final class Fldetector implements Aggregator, TypedStateful {
  private final FiniteRows rows;
  private final List<Aggregator> rules;
  private final ServerParameters parameters;
  private final Seed seed;
  private final int window;
  private final int pairs;
  private final int warmup;
  private final HessianEstimate hessian = new HessianEstimate();
  private final WorkerRows sent = new WorkerRows();
  private final WorkerRows errors = new WorkerRows();

  /** The changes of parameters and output, in turns, and behind them their last values. */
  private final List<float[]> history = new ArrayList<>();

  /** Vectors of the history that a checkpoint holds: they are never written again. */
  private final Set<float[]> handedOver = Sets.newIdentityHashSet();

  private final Deque<float[]> spare = new ArrayDeque<>();

  /** The other rule must have no memory. */
  public Fldetector(
      Cohort cohort,
      Seed seed,
      PluginRegistry registry,
      ServerParameters parameters,
      @Arg(name = "rule", value = "median", help = "rule for the proposals that stay")
          PluginSpec rule,
      @Arg(name = "window", value = "10", min = 1, help = "steps that a score averages") int window,
      @Arg(name = "pairs", value = "10", min = 1, help = "steps that estimate the Hessian")
          int pairs,
      @Arg(name = "warmup", value = "50", min = 0, help = "steps before the first window")
          int warmup) {
    this.rows = new FiniteRows(Fldetector.class, cohort);
    this.rules =
        InnerRule.byRowsLeftOut(
            "fldetector", rule, RuleContext.of(registry, cohort, seed.derive("rule")));
    this.parameters = parameters;
    this.seed = seed;
    this.window = window;
    this.pairs = pairs;
    this.warmup = warmup;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    rows.selectFinite(proposals);
    float[] now = vector(out.length);
    parameters.copyTo(now);
    int last = history.size() - 2;
    float[] moved = difference(now, last < 0 ? now : history.get(last));
    hessian.multiply(history.subList(0, Math.max(0, last)), moved, out);
    int[] kept = kept(scores(proposals, out), proposals.step());
    rows.excludeAllBut(kept);
    int f = rows.f() - (rows.count() - kept.length);
    InnerRule.aggregate(
        proposals,
        IntStream.of(kept).map(rows::index).toArray(),
        rules.get(rules.size() - 1 - f),
        out);
    if (last >= 0) {
      recycle(history.set(last, moved));
      recycle(history.set(last + 1, difference(out, history.get(last + 1))));
    }
    float[] result = vector(out.length);
    System.arraycopy(out, 0, result, 0, out.length);
    history.add(now);
    history.add(result);
    while (history.size() > 2L * pairs + 2) {
      recycle(history.remove(0));
    }
  }

  private float[] vector(int d) {
    return spare.isEmpty() ? new float[d] : spare.pop();
  }

  private void recycle(float[] vector) {
    hessian.forget(vector);
    if (!handedOver.remove(vector)) {
      spare.push(vector);
    }
  }

  private int[] kept(double[] scores, long step) {
    double bound =
        step < (long) warmup + window
            ? Double.POSITIVE_INFINITY
            : GapStatistic.upperCluster(scores, seed.derive("gap", step).random());
    int[] lower = IntStream.range(0, scores.length).filter(i -> scores[i] < bound).toArray();
    return scores.length - lower.length <= rows.f()
        ? lower
        : IntStream.range(0, scores.length).toArray();
  }

  /** The finite rows' scores. Any other row is noted with the step's greatest error. */
  private double[] scores(Proposals proposals, float[] change) {
    double[] finite = errors(proposals, change);
    double total = Arrays.stream(finite).sum();
    double[] all = new double[proposals.count()];
    Arrays.fill(all, Doubles.max(finite));
    for (int i = 0; i < finite.length; i++) {
      all[rows.index(i)] = finite[i];
    }
    for (int i = 0; i < all.length; i++) {
      float[] recent = errors.of(proposals.worker(i), window);
      System.arraycopy(recent, 0, recent, 1, window - 1);
      recent[0] = total == 0 ? 0 : (float) (all[i] / total);
      all[i] = Stats.meanOf(Floats.asList(recent));
    }
    return IntStream.range(0, finite.length).mapToDouble(i -> all[rows.index(i)]).toArray();
  }

  /**
   * How far each finite row is from its prediction; 0 for a new worker. The rows are remembered.
   */
  private double[] errors(Proposals proposals, float[] change) {
    boolean[] known = new boolean[rows.count()];
    float[][] before = new float[known.length][];
    for (int i = 0; i < known.length; i++) {
      int worker = proposals.worker(rows.index(i));
      known[i] = sent.has(worker);
      before[i] = sent.of(worker, change.length);
    }
    double[] finite = PredictionErrors.measureAndKeep(rows.all(), before, change);
    Arrays.setAll(finite, i -> known[i] ? finite[i] : 0);
    return finite;
  }

  private float[] difference(float[] a, float[] b) {
    float[] out = vector(a.length);
    for (int c = 0; c < out.length; c++) {
      out[c] = Vectors.saturated(a[c] - b[c]);
    }
    return out;
  }

  @Override
  public long keptVectors(int workers) {
    return workers + 2L * pairs + 2;
  }

  @Override
  public State save() {
    handedOver.addAll(history);
    State all = new State().putAll("sent", State.of(sent));
    errors.state().forEach((worker, recent) -> all.putValue("errors/" + worker, recent));
    for (int k = 0; k < history.size(); k++) {
      all.putVector("history" + k, history.get(k));
    }
    return all;
  }

  @Override
  public void load(State state) {
    state.under("sent").loadInto(sent);
    State recent = state.under("errors");
    errors.restore(Maps.asMap(recent.names(), worker -> recent.value(worker, float[].class)));
    history.clear();
    for (int k = 0; state.names().contains("history" + k); k++) {
      history.add(state.vector("history" + k));
    }
    handedOver.clear();
    handedOver.addAll(history);
  }

  @Override
  public void forget(int worker) {
    sent.forget(worker);
    errors.forget(worker);
  }
}
