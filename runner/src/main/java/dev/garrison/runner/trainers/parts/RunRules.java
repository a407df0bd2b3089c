package dev.garrison.runner.trainers.parts;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.LongSearch;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Requirement;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.Traits;
import dev.garrison.aggregators.TrustedWorkers;
import dev.garrison.aggregators.WorkerIds;
import dev.garrison.aggregators.python.PythonNeeds;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.defence.DefenceProperties;
import dev.garrison.runner.options.Flags;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What every trainer needs to build the rules that a run's options name. */
public final class RunRules {
  /** Warns of rules that may take more than this many seconds for one step. */
  private static final double LONG = 60;

  private RunRules() {}

  /** The context that follows from the configuration alone. */
  public static RuleContext context(PluginRegistry registry, RunConfig config, Cohort cohort) {
    WorkerRoles roles = config.population();
    return RuleContext.of(registry, cohort, config.numerics().seed())
        .with(WorkerIds.class, new WorkerIds(roles.workers()))
        .with(TrustedWorkers.class, new TrustedWorkers(roles.workers(), roles.trusted()));
  }

  /** The properties of a run's defence. */
  public static DefenceProperties properties(PluginRegistry registry, RunConfig config) {
    return new DefenceProperties(
        registry, config.preAggregators(), config.aggregator(), config.population().declared());
  }

  /** Whether a rule's constructor, or its Python function, asks for a type. */
  public static boolean asks(PluginRegistry registry, PluginSpec rule, Class<?> type) {
    return PythonNeeds.provided(registry.describe(Aggregator.KIND, rule.name()), rule)
        .contains(type);
  }

  /** Builds a part; adds the option's name to a {@link UserException}. */
  public static <T> T inOption(String option, Supplier<T> build) {
    try {
      return build.get();
    } catch (UserException e) {
      throw e.inOption(option);
    }
  }

  /**
   * Builds a rule. If it refuses an n that the user never gave, the message says where that comes
   * from.
   *
   * @param context for the rows of a step, with the rule's seed
   * @param before the pre-aggregators that these rows pass
   */
  public static Aggregator rule(
      RunConfig config, PluginSpec spec, RuleContext context, List<PreAggregator> before) {
    Cohort step = context.cohort();
    RuleContext behind = context.behind(before);
    PluginDescription plugin =
        context.get(PluginRegistry.class).describe(Aggregator.KIND, spec.name());
    try {
      return behind.rule(spec);
    } catch (UserException e) {
      Optional<String> fewer = whyFewer(config, step.n());
      if (DefenceProperties.has(plugin.type(), Traits.Trait.NEEDS_TRUSTED_WORKER)
          && fewer.isPresent()) {
        throw new UserException(
            "%s: needs its trusted worker at every step, but %s; take another rule"
                .formatted(plugin.name(), fewer.get()),
            e);
      }
      if (!step.equals(behind.cohort())) {
        throw e.withRemedy(
            "that is left of %d workers with f=%d: take more of them, or another rule"
                .formatted(step.n(), step.f()));
      }
      throw e.getCause() instanceof IllegalArgumentException
          ? fewer.map(why -> e.withRemedy(why + roundFHint(config, plugin, step))).orElse(e)
          : e;
    }
  }

  /**
   * Names the greatest {@code --round-f} that a rule allows. Empty unless a sample's f is what it
   * refuses.
   */
  private static String roundFHint(RunConfig config, PluginDescription rule, Cohort step) {
    Requirement requirement = Requirement.of(rule.type());
    if (!config.isGiven(Flags.PARTICIPATION)
        || requirement.holds(step.n(), step.f())
        || !requirement.holds(step.n(), 1)) {
      return "";
    }
    int greatest = (step.n() - requirement.plus()) / requirement.perF();
    return "; draw more, or expect fewer attackers in a sample with --round-f " + greatest;
  }

  /** Why a step has fewer rows than the run has workers; empty if it has not. */
  private static Optional<String> whyFewer(RunConfig config, int rows) {
    int workers = config.population().workers();
    String cause = "a server waits for only";
    if (config.rounds().participants() < workers) {
      cause = config.arrivals().isPresent() ? "--buffer takes" : "--participation draws";
    }
    return rows < workers
        ? Optional.of("%s %d of the %d workers".formatted(cause, rows, workers))
        : Optional.empty();
  }

  /** Warns of a server's rule that does not suit the rows of a step. */
  public static List<String> warnings(RunConfig config, Object rule, Cohort cohort) {
    if (DefenceProperties.has(rule.getClass(), Traits.Trait.EXPECTS_EVERY_WORKER)) {
      return whyFewer(config, cohort.n()).stream()
          .map(why ->
              "--aggregator %s takes a worker's last proposal for that of the previous step, but %s: it may suspect those that were absent"
                  .formatted(config.aggregator().name(), why))
          .toList();
    }
    if (rule instanceof LongSearch search && search.longestSeconds() > LONG) {
      return List.of(
          "--aggregator %s: with n=%d and f=%d, a step may take it up to %s%s"
              .formatted(
                  config.aggregator().name(),
                  cohort.n(),
                  cohort.f(),
                  duration(search.longestSeconds()),
                  config.hasOneServer() ? "; --max-wait TIME ends a run where it does" : ""));
    }
    return List.of();
  }

  private static String duration(double seconds) {
    double hours = seconds / 3600;
    if (hours < 1) {
      return Math.round(seconds / 60) + " min";
    }
    return hours < 48 ? Math.round(hours) + " hours" : "%.3g days".formatted(hours / 24);
  }
}
