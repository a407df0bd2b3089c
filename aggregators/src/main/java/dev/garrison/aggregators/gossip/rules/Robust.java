package dev.garrison.aggregators.gossip.rules;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.NoteSink;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Requirement;
import dev.garrison.aggregators.RuleCalls;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.Stateful;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Any aggregation rule over a node's neighbourhood, its own model included. For n = neighbours + 1
 * and f = b. A rule that trusts a worker trusts the node itself. Any thread.
 */
@Plugin(
    name = "robust",
    summary = "any aggregation rule over a node's own model and its neighbours'")
@KeepsOutliers
public final class Robust implements MixingRule, TypedStateful {
  private final PluginSpec rule;
  private final PluginRegistry registry;
  private final Seed seed;
  private final NoteSink notes;
  private final Supplier<Requirement> requirement;
  private final Map<List<Integer>, Aggregator> rules = new ConcurrentHashMap<>();

  /**
   * @param rule the aggregation rule
   * @param registry finds it
   * @param seed of its draws
   */
  public Robust(
      @Arg(name = "rule", value = "median", help = "the aggregation rule") PluginSpec rule,
      PluginRegistry registry,
      Seed seed) {
    this.rule = rule;
    this.registry = registry;
    this.seed = seed;
    this.notes = NoteSink.ofPeers(registry);
    this.requirement =
        Suppliers.memoize(
            () -> Requirement.of(registry.describe(Aggregator.KIND, rule.name()).type()));
  }

  /** The aggregation rule. */
  public PluginSpec inner() {
    return rule;
  }

  @Override
  public void mix(Neighbourhood seen, float[] out) {
    int count = seen.count() + 1;
    Aggregator own = rule(List.of(seen.node(), count, seen.byzantine()));
    // The node's own row is the first, whatever the ids are
    float[][] rows = seen.rows();
    int[] ids = IntStream.range(0, count).toArray();
    Proposals proposals = new Proposals(seen.round(), ids, rows).notingTo(notes);
    proposals.offer(seen::sharedDistances);
    RuleCalls.aggregate(own, proposals, out);
  }

  /**
   * @param key node, n and f
   */
  private Aggregator rule(List<Integer> key) {
    return rules.computeIfAbsent(
        key,
        absent -> create(new Cohort(key.get(1), Math.min(key.get(1), key.get(2))), key.get(0)));
  }

  @Override
  public State save() {
    State all = new State();
    rules.forEach((key, rule) -> all.putAll(Joiner.on('-').join(key), State.of(rule)));
    return all;
  }

  @Override
  public void load(State state) {
    rules.values().removeIf(Stateful.class::isInstance);
    // Names without a part are those of a sparse codec that the run had before
    for (String name : Sets.filter(state.names(), one -> one.contains("/"))) {
      String part = name.substring(0, name.indexOf('/'));
      List<Integer> key = Splitter.on('-').splitToStream(part).map(Integer::valueOf).toList();
      state.under(part).loadInto(rule(key));
    }
  }

  private Aggregator create(Cohort cohort, int node) {
    return RuleContext.of(registry, cohort, seed.derive("node", node))
        .withTrustedWorkers(0)
        .rule(rule);
  }

  @Override
  public boolean stands(int degree, int byzantine) {
    return requirement.get().holds(degree + 1, byzantine);
  }
}
