package dev.garrison.aggregators;

import com.google.common.primitives.Ints;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Builds rules by the names of the command line: {@code Rules.of("multi-krum,m:5", 11,
 * 2).aggregate(rows)}. Arguments that are left out have their defaults, and all workers weigh the
 * same. A {@link RuleContext} gives a rule what else it needs. Any thread; a rule itself takes one
 * call at a time.
 */
public final class Rules {

  private Rules() {}

  /**
   * A rule for n workers, of which up to f are Byzantine.
   *
   * @param spec a rule, behind its pre-aggregators if it has any: {@code "nnm trimmed-mean"}. Your
   *     own plugins are found by name in the folders of the class path, and by class name in its
   *     jars.
   * @throws UserException for an unknown name, a wrong argument, or an n that is too small for f
   * @throws IllegalArgumentException unless n ≥ 1 and 0 ≤ f ≤ n
   */
  public static Aggregator of(String spec, int n, int f) {
    return of(spec, n, f, 0);
  }

  /**
   * As {@link #of(String, int, int)}, for a class of Garrison's or your own, with arguments like
   * {@code "m:5"}.
   */
  public static <T extends Aggregator> T of(Class<T> rule, int n, int f, String... arguments) {
    return rule.cast(
        build(
            List.of(),
            PluginSpec.of(rule.getName()).with(List.of(arguments)),
            RuleContext.of(n, f)));
  }

  /** As {@link #of(String, int, int)}, with the seed of its random choices. */
  public static Aggregator of(String spec, int n, int f, long seed) {
    return of(spec, RuleContext.of(n, f).withSeed(seed));
  }

  /**
   * As {@link #of(String, int, int)}, with weights, a trusted gradient or whatever else the context
   * has.
   *
   * @throws UserException also if a part lacks a value, or would ignore unequal weights
   */
  public static Aggregator of(String spec, RuleContext context) {
    List<PluginSpec> parts = PluginSpec.splitChain(spec).stream().map(PluginSpec::parse).toList();
    PluginRegistry registry = context.get(PluginRegistry.class);
    int last = parts.size() - 1;
    List<PluginSpec> before =
        parts.subList(0, last).stream()
            .map(part -> registry.orOnClassPath(PreAggregator.KIND, part))
            .toList();
    return build(before, registry.orOnClassPath(Aggregator.KIND, parts.get(last)), context);
  }

  private static Aggregator build(List<PluginSpec> specs, PluginSpec rule, RuleContext given) {
    PluginDescription plugin =
        given.get(PluginRegistry.class).describe(Aggregator.KIND, rule.name());
    RuleContext context = plugin.type() == Monna.class ? trusting(rule, given) : given;
    AtomicInteger minimum = new AtomicInteger();
    List<PreAggregator> before = context.with(RowsNeeded.class, minimum::get).preAggregators(specs);
    if (!context.get(Weights.class).isEqual()) {
      if (!plugin.provided().contains(Weights.class)) {
        throw new UserException(
            plugin.name()
                + ": counts all workers alike; leave the weights out, or take a rule like median");
      }
      if (!before.stream().allMatch(Clipping.class::isInstance)) {
        throw new UserException(
            "weights: no pre-aggregator but clipping respects them; leave one of the two out");
      }
    }
    Seed seed = context.get(Seed.class).derive("aggregator");
    Pipeline all = new Pipeline(before, context.behind(before).with(Seed.class, seed).rule(rule));
    minimum.set(all.minimumRows(context.cohort()));
    return before.isEmpty() ? all.rule() : all;
  }

  /** Unless the context says who is trusted, naming the centre of MoNNA does. */
  private static RuleContext trusting(PluginSpec monna, RuleContext context) {
    if (context.has(TrustedWorkers.class)) {
      return context;
    }
    Integer id = Ints.tryParse(monna.args().getOrDefault("trusted", ""));
    if (id == null || id < 0 || id >= context.cohort().n()) {
      throw new UserException(
          "monna: needs a trusted worker from 0 to %d; name one, like monna,trusted:0"
              .formatted(context.cohort().n() - 1));
    }
    return context.withTrustedWorkers(id);
  }
}
