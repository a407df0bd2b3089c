package dev.garrison.runner.trainers.peers;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.NoteSink;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Requirement;
import dev.garrison.aggregators.RuleCalls;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.TrustedWorkers;
import dev.garrison.aggregators.gossip.AgreementMethod;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.gossip.PeerAlgorithm;
import dev.garrison.aggregators.gossip.rules.Robust;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Stateful;
import dev.garrison.core.UserException;
import dev.garrison.core.state.ForwardingStateful;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.parts.RunRules;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Passes a neighbourhood through pre-aggregators before a node mixes it. They see each model's
 * difference from the node's own, so clipping bounds a neighbour's pull instead of shrinking the
 * models. Any thread.
 */
final class PreAggregatedMixing implements MixingRule, ForwardingStateful {

  private final MixingRule rule;
  private final RuleContext context;
  private final List<PluginSpec> specs;
  private final NoteSink notes;

  /** Only asked what they need and leave of a cohort. */
  private final List<PreAggregator> probes;

  /** Shared by all nodes, since each holds several vectors per neighbour. */
  private final Map<Cohort, Queue<Workspace>> idle = new ConcurrentHashMap<>();

  @SuppressWarnings("ArrayRecordComponent")
  private record Workspace(List<PreAggregator> steps, float[][] differences, float[][] models) {}

  private record Agreement(MixingRule rule, AgreementMethod method) implements AgreementMethod {
    @Override
    public int agreements(long round) {
      return method.agreements(round);
    }
  }

  /**
   * An algorithm behind the run's pre-aggregators, if it has any.
   *
   * @throws UserException if they do not go together
   */
  static PeerAlgorithm around(PeerAlgorithm algorithm, PluginRegistry registry, RunConfig config) {
    if (config.preAggregators().isEmpty()) {
      return algorithm;
    }
    RuleContext context =
        RuleContext.of(
            registry, new Cohort(config.population().workers(), 0), config.numerics().seed());
    UnaryOperator<MixingRule> wrap =
        rule ->
            RunRules.inOption(
                Flags.PRE_AGGREGATORS.name(),
                () -> new PreAggregatedMixing(rule, context, config.preAggregators()));
    if (algorithm instanceof MixingRule rule) {
      return wrap.apply(rule);
    } else if (algorithm instanceof AgreementMethod method) {
      return new Agreement(wrap.apply(method.rule()), method);
    }
    throw Flags.PRE_AGGREGATORS.refusal(
        "this algorithm needs each neighbour's message as it was sent; take algorithm:robust");
  }

  /**
   * @param context with the greatest n
   */
  PreAggregatedMixing(MixingRule rule, RuleContext context, List<PluginSpec> specs) {
    this.rule = rule;
    this.context = context;
    this.specs = specs;
    PluginRegistry registry = context.get(PluginRegistry.class);
    notes = NoteSink.ofPeers(registry);
    for (PluginSpec spec : specs) {
      if (Stateful.class.isAssignableFrom(
          registry.describe(PreAggregator.KIND, spec.name()).type())) {
        throw new UserException(
            spec.name() + " follows a server's workers over time; among peers, take one like nnm");
      }
    }
    probes = context.preAggregators(specs);
    if (probes.stream().anyMatch(Stateful.class::isInstance)) {
      throw new UserException(
          "a Python object may follow a server's workers over time; among peers, give a function");
    }
    boolean anonymous =
        rule instanceof Robust robust
            && !RunRules.asks(registry, robust.inner(), TrustedWorkers.class);
    if (!anonymous && context.behind(probes).cohort().n() != context.cohort().n()) {
      throw new UserException(
          "they merge models that this algorithm tells apart; take algorithm:(robust,rule:median)");
    }
  }

  @Override
  public boolean stands(int degree, int byzantine) {
    Cohort left = new Cohort(degree + 1, byzantine);
    for (PreAggregator step : probes) {
      if (!Requirement.of(step.getClass()).holds(left.n(), left.f())) {
        return false;
      }
      left = step.after(left);
    }
    // Before a plain mean the pre-aggregators are the whole defence, so they must be told b
    return rule.isWeightedMean() ? left.n() > 2 * left.f() : rule.stands(left.n() - 1, left.f());
  }

  @Override
  public void mix(Neighbourhood seen, float[] out) {
    if (!Vectors.allFinite(seen.own())) {
      // There are no differences from a model that has diverged
      MixingCalls.mix(rule, seen, out);
      return;
    }
    Cohort cohort = new Cohort(seen.count() + 1, seen.byzantine());
    Queue<Workspace> free = idle.computeIfAbsent(cohort, absent -> new ConcurrentLinkedQueue<>());
    Workspace space = free.poll();
    if (space == null) {
      space =
          new Workspace(
              context.with(Cohort.class, cohort).preAggregators(specs),
              new float[cohort.n()][out.length],
              new float[cohort.n()][out.length]);
    }
    float[][] heard = seen.rows();
    for (int i = 0; i < heard.length; i++) {
      shift(heard[i], -1, seen.own(), space.differences()[i]);
    }
    Proposals rows =
        new Proposals(
            seen.round(), IntStream.range(0, heard.length).toArray(), space.differences());
    for (PreAggregator step : space.steps()) {
      rows = RuleCalls.apply(step, rows.notingTo(notes));
      cohort = step.after(cohort);
    }
    MixingCalls.mix(rule, restored(seen, rows, cohort.f(), space.models()), out);
    free.add(space);
  }

  /** Row 0 is the node's own, which stays as it was if a pre-aggregator dropped it. */
  private static Neighbourhood restored(
      Neighbourhood seen, Proposals rows, int byzantine, float[][] models) {
    for (int i = 0; i < rows.count(); i++) {
      shift(rows.row(i), 1, seen.own(), models[rows.worker(i)]);
    }
    int[] kept =
        IntStream.range(0, rows.count()).map(i -> rows.worker(i) - 1).filter(k -> k >= 0).toArray();
    return new Neighbourhood(
            seen.node(),
            seen.round(),
            rows.worker(0) == 0 ? models[0] : seen.own(),
            IntStream.of(kept).map(seen::id).toArray(),
            IntStream.of(kept).mapToObj(k -> models[k + 1]).toArray(float[][]::new),
            IntStream.of(kept).mapToDouble(seen::weight).toArray(),
            byzantine)
        .rushing(id -> IntStream.of(kept).anyMatch(k -> seen.id(k) == id && seen.isRushed(k)));
  }

  /** out ← row + sign · own, without overflow. */
  private static void shift(float[] row, int sign, float[] own, float[] out) {
    System.arraycopy(row, 0, out, 0, out.length);
    Vectors.axpy(sign, own, out);
    if (!Vectors.allFinite(out)) {
      for (int c = 0; c < out.length; c++) {
        out[c] = Vectors.saturated(out[c]);
      }
    }
  }

  @Override
  public Object memory() {
    return rule;
  }
}
