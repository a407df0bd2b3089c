package dev.garrison.aggregators;

import com.google.common.base.Suppliers;
import dev.garrison.core.Bindings;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Provided;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.checks.PluginChecks;
import dev.garrison.core.marks.Internal;
import dev.garrison.core.marks.OptionalMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Everything that a rule or a pre-aggregator may ask for beside its arguments; see {@link
 * Rules#of(String, RuleContext)}. By default all workers weigh the same, and a row is one layer.
 * Immutable, any thread.
 */
public final class RuleContext {
  /** Has no files of its own to close. */
  private static final Supplier<PluginRegistry> BUNDLED =
      Suppliers.memoize(
          () -> PluginRegistry.load(List.of(Aggregator.KIND, PreAggregator.KIND), List.of()));

  private static final Bindings DEFAULTS =
      Bindings.none()
          .with(Weights.class, Weights.equal())
          .with(ParameterRanges.class, ParameterRanges.whole());

  private final Bindings bindings;

  /** Whether the person who names the rule can also supply what it lacks. */
  private final boolean library;

  private RuleContext(Bindings bindings, boolean library) {
    this.bindings = bindings;
    this.library = library;
  }

  /**
   * For n workers, of which up to f are Byzantine, with the bundled plugins and seed 0.
   *
   * @throws IllegalArgumentException unless n ≥ 1 and 0 ≤ f ≤ n
   */
  public static RuleContext of(int n, int f) {
    return new RuleContext(of(BUNDLED.get(), new Cohort(n, f), new Seed(0)).bindings, true);
  }

  /** For a trainer or a plugin that builds the rules that its user names. */
  public static RuleContext of(PluginRegistry registry, Cohort cohort, Seed seed) {
    Bindings defaults = DEFAULTS.with(WorkerIds.class, new WorkerIds(cohort.n()));
    return new RuleContext(registry.provided().over(defaults), false)
        .with(PluginRegistry.class, registry)
        .with(Cohort.class, cohort)
        .with(Seed.class, seed);
  }

  /** Sets the value of a type of constructor parameter, like {@code Copies} for {@code decode}. */
  public <T> RuleContext with(Class<T> type, T value) {
    return new RuleContext(Bindings.none().with(type, value).over(bindings), library);
  }

  /** Sets the seed of all random choices. */
  public RuleContext withSeed(long seed) {
    return with(Seed.class, new Seed(seed));
  }

  /** Sets each worker's weight, like its number of examples; see {@link Weights#of(long...)}. */
  public RuleContext withWeights(long... byWorker) {
    return with(Weights.class, Weights.of(byWorker));
  }

  /** Declares workers honest, for {@code monna}. Ids run from 0 to n − 1. */
  public RuleContext withTrustedWorkers(int... ids) {
    return with(TrustedWorkers.class, TrustedWorkers.of(cohort().n(), ids));
  }

  /** Sets the source of the reference of {@code fltrust}, and of the loss of {@code zeno}. */
  public RuleContext withTrustedGradient(TrustedGradient gradient) {
    return with(TrustedGradient.class, gradient);
  }

  /**
   * Sets the source of the current model, for {@code fldetector}, {@code kardam} and {@code zeno}.
   */
  public RuleContext withParameters(ServerParameters parameters) {
    return with(ServerParameters.class, parameters);
  }

  /** Says where the layers lie in a row, for {@code lasa}. */
  public RuleContext withRanges(ParameterRanges ranges) {
    return with(ParameterRanges.class, ranges);
  }

  /** The declared n and f. */
  public Cohort cohort() {
    return get(Cohort.class);
  }

  /** The value of a type, which must be set. */
  public <T> T get(Class<T> type) {
    return Objects.requireNonNull(bindings.values().getInstance(type), type.getName());
  }

  boolean has(Class<?> type) {
    return bindings.values().containsKey(type);
  }

  /**
   * Builds a rule, with exactly this context's seed.
   *
   * @throws UserException for an unknown name, a wrong argument, too small an n, or a missing value
   */
  public Aggregator rule(PluginSpec spec) {
    return create(Aggregator.KIND, spec);
  }

  /**
   * Builds pre-aggregators, each with a seed of its own and for the cohort that reaches it.
   *
   * @throws UserException as {@link #rule}
   */
  public List<PreAggregator> preAggregators(List<PluginSpec> specs) {
    List<PreAggregator> steps = new ArrayList<>();
    for (PluginSpec spec : specs) {
      Seed seed = get(Seed.class).derive("pre-aggregator" + steps.size());
      steps.add(behind(steps).with(Seed.class, seed).create(PreAggregator.KIND, spec));
    }
    return List.copyOf(steps);
  }

  /** The context of what follows some pre-aggregators. */
  public RuleContext behind(List<PreAggregator> steps) {
    return with(Cohort.class, Pipeline.after(cohort(), steps));
  }

  private <T> T create(PluginKind<T> kind, PluginSpec spec) {
    // A rule inside this one sees the same layers and ids
    PluginRegistry registry =
        get(PluginRegistry.class)
            .providing(
                Bindings.none()
                    .with(ParameterRanges.class, get(ParameterRanges.class))
                    .with(WorkerIds.class, get(WorkerIds.class)));
    PluginDescription plugin = registry.describe(kind, spec.name());
    plugin.provided().forEach(type -> require(type, kind, plugin.name()));
    T made =
        PluginChecks.create(registry, kind, spec, with(PluginRegistry.class, registry).bindings);
    RuleCalls.require(made, cohort());
    if (made instanceof UsesContext part) {
      part.use(this);
    }
    return made instanceof OptionalMemory part ? kind.type().cast(part.withMemoryIfNeeded()) : made;
  }

  /** Refuses the named plugin if it needs a {@link Provided} type that is not set. */
  @Internal
  public void require(Class<?> type, PluginKind<?> kind, String name) {
    Provided what = type.getAnnotation(Provided.class);
    if (what != null && !has(type)) {
      throw new UserException(name + ": needs " + what.value()).withRemedy(remedy(type, kind));
    }
  }

  private String remedy(Class<?> missing, PluginKind<?> kind) {
    // Compare the name, since this module does not depend on the attacks.
    if (missing.getName().equals("dev.garrison.attacks.KnownModel")) {
      return "only attacks get a KnownModel, so take ServerParameters, ParameterRanges or, for a loss, TrustedGradient";
    }
    return library
        ? "pass a RuleContext with(%s.class, ...)".formatted(missing.getSimpleName())
        : "that is not available here, so take another " + kind.name();
  }
}
