package dev.garrison.runner.trainers.server;

import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Ledger;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.RowsNeeded;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.ServerParameters;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.Weights;
import dev.garrison.aggregators.asynchronous.Kardam;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.aggregators.python.PythonNeeds;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.aggregators.redundancy.Decode;
import dev.garrison.aggregators.redundancy.Vote;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.Stateful;
import dev.garrison.core.UserException;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.defence.DefenceProperties;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.trainers.parts.RunRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * The pre-aggregators and the aggregation rule of a run, with their state.
 *
 * @param cohort declared n and f
 * @param pipeline all of them as one rule
 * @param parts each pre-aggregator and the rule, by a name unique in the run
 * @param minimum least number of proposals that meets all their declared requirements
 */
public record Defence(Cohort cohort, Aggregator pipeline, Map<String, Object> parts, int minimum)
    implements TypedStateful {

  /**
   * @param cohort n and f of the rows that come
   * @param copies which worker computes which batches
   * @param gradient the server's own gradient, for a rule that needs it; not called here
   * @param parameters the server's, for a pre-aggregator that needs them; not called here
   * @param ranges of the model's weights; not called here
   * @param weights of all workers
   * @throws UserException if an argument is wrong or a part does not work with n and f
   */
  public static Defence build(
      PluginRegistry registry,
      RunConfig config,
      Cohort cohort,
      Copies copies,
      TrustedGradient gradient,
      ServerParameters parameters,
      ParameterRanges ranges,
      Weights weights) {
    RuleContext context =
        RunRules.context(registry, config, cohort)
            .with(Copies.class, copies)
            .with(Weights.class, weights)
            .withTrustedGradient(gradient)
            .withParameters(parameters)
            .withRanges(ranges);
    return build(config, context, config.numerics().seed().derive("aggregator"));
  }

  /**
   * The same from a context, which must have {@link Copies}.
   *
   * @param seed of the rule; those of the pre-aggregators derive from the context's
   */
  public static Defence build(RunConfig config, RuleContext context, Seed seed) {
    PluginRegistry registry = context.get(PluginRegistry.class);
    Cohort cohort = context.cohort();
    AtomicInteger minimum = new AtomicInteger();
    List<PreAggregator> before =
        RunRules.inOption(
            Flags.PRE_AGGREGATORS.name(),
            () ->
                context
                    .with(RowsNeeded.class, minimum::get)
                    .preAggregators(config.preAggregators()));
    Map<String, Object> parts = new HashMap<>();
    for (int k = 0; k < before.size(); k++) {
      PreAggregator step = before.get(k);
      PluginSpec spec = config.preAggregators().get(k);
      if (step instanceof Vote && k > 0) {
        throw Flags.PRE_AGGREGATORS.refusal(
            "vote compares what workers sent, so it must come first, before %s"
                .formatted(config.preAggregators().get(0).name()));
      }
      int rows = context.behind(before.subList(0, k)).cohort().n();
      if (step instanceof Ledger
          && (rows != cohort.n() || context.get(Copies.class).replication() > 1)) {
        throw UserException.option(
            Flags.PRE_AGGREGATORS.name(),
            spec,
            "needs one row for each worker; put it first, and leave --assignment out");
      }
      if (PythonNeeds.provided(registry.describe(PreAggregator.KIND, spec.name()), spec)
          .contains(TrustedGradient.class)) {
        throw UserException.option(
            Flags.PRE_AGGREGATORS.name(),
            spec,
            "only a rule gets the server's own gradient; make it one");
      }
      if (step instanceof Kardam) {
        checkKardam(config, k == 0);
      }
      parts.put("pre-aggregator" + k, step);
    }
    RuleContext seeded = context.with(Seed.class, seed);
    Aggregator rule =
        RunRules.inOption(
            Flags.AGGREGATOR.name(),
            () -> RunRules.rule(config, config.aggregator(), seeded, before));
    if (rule instanceof Decode && !before.isEmpty()) {
      throw Flags.PRE_AGGREGATORS.refusal(
          "--aggregator decode needs the rows as workers sent them; leave it out");
    }
    if (before.stream().anyMatch(Ledger.class::isInstance)
        && RunRules.asks(registry, config.aggregator(), PluginRegistry.class)) {
      throw Flags.PRE_AGGREGATORS.refusal(
          "evictions could leave the rule inside %s too few rows; take a plain rule"
              .formatted(config.aggregator().name()));
    }
    parts.put("aggregator", rule);
    Pipeline all = new Pipeline(before, rule);
    minimum.set(all.minimumRows(cohort));
    return new Defence(cohort, before.isEmpty() ? rule : all, parts, minimum.get());
  }

  /**
   * The filter follows every worker from one gradient to the next, so it must see them all as they
   * were sent.
   */
  private static void checkKardam(RunConfig config, boolean first) {
    if (!first) {
      throw Flags.PRE_AGGREGATORS.refusal(
          "kardam compares what workers sent, so it must come first");
    }
    for (RunOption<?> option :
        List.of(Flags.PARTICIPATION, Flags.MAX_STALENESS, Flags.STALENESS_POWER)) {
      if (config.isGiven(option)) {
        throw option.refusal(
            "does not go with kardam, which weighs and drops gradients itself; leave it out");
      }
    }
  }

  @Override
  public State save() {
    State all = new State();
    parts.forEach((name, part) -> all.putAll(name, State.of(part)));
    return all;
  }

  @Override
  public void load(State state) {
    parts.forEach((name, part) -> state.under(name).loadInto(part));
  }

  /**
   * Checks that it goes with the run's weights and codec.
   *
   * @throws UserException if not
   */
  public void check(PluginRegistry registry, RunConfig config) {
    if (config.rounds().weighted()) {
      refuseWeights(registry, config);
    }
    if (ChosenCodec.of(registry, config.codec()).codec() instanceof SparseCodec codec) {
      SparseRows.check(codec, registry, config, this);
    }
  }

  /**
   * Refuses weights that the rule does not use, or that a pre-aggregator makes meaningless: rows
   * mixed from several workers have no weight of their own.
   */
  private static void refuseWeights(PluginRegistry registry, RunConfig config) {
    DefenceProperties defence = RunRules.properties(registry, config);
    // A Python function that ignores them gets one of the ServerWarnings
    boolean isPython = PythonNames.of(config.aggregator().toString()).isPresent();
    if (!defence.ruleTakesWeights() && !isPython) {
      throw Flags.WEIGHTS.refusal(
          "--aggregator %s counts all workers alike; leave it out, or take a rule of: %s"
              .formatted(
                  config.aggregator().name(),
                  registry.list(Aggregator.KIND).stream()
                      .filter(rule -> rule.provided().contains(Weights.class))
                      .map(PluginDescription::name)
                      .collect(Collectors.joining(", "))));
    }
    defence
        .losingWeights()
        .ifPresent(name -> {
          throw Flags.WEIGHTS.refusal(
              "--pre-aggregators %s mixes rows, whatever they weigh; leave one of the two out"
                  .formatted(name));
        });
  }

  /** What a searching attack may try its rows on. */
  public Aggregator rehearsed() {
    return pipeline instanceof Pipeline all ? all.withoutLedgers() : pipeline;
  }

  /** The pre-aggregator that keeps a record of each worker, if any. */
  public Optional<Ledger> ledger() {
    return Streams.stream(Iterables.filter(parts.values(), Ledger.class)).findFirst();
  }

  @Override
  public void forget(int worker) {
    Iterables.filter(parts.values(), Stateful.class).forEach(part -> part.forget(worker));
  }
}
