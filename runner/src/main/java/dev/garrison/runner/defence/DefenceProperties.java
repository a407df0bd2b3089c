package dev.garrison.runner.defence;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.FillsRows;
import dev.garrison.aggregators.KeepsWeights;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.SkipsNan;
import dev.garrison.aggregators.Traits;
import dev.garrison.aggregators.Traits.Trait;
import dev.garrison.aggregators.Weights;
import dev.garrison.aggregators.python.PythonNeeds;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Retired;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.OutlierRules;
import dev.garrison.runner.stored.Identity;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What follows from the annotations of a defence's stages, in their order. It refers to no rule's
 * class, since an edit to that would make a sweep repeat all its runs. Immutable.
 *
 * @param before the pre-aggregators
 * @param f the declared number of Byzantine workers
 */
public record DefenceProperties(
    PluginRegistry registry, List<PluginSpec> before, PluginSpec rule, int f) {
  /** The first stage that would see the mostly zero rows of a codec like top-k, and go wrong. */
  public Optional<PluginSpec> needingDenseRows() {
    for (PluginSpec stage : before) {
      if (DenseRows.areNeededBy(registry, stage, f)) {
        return Optional.of(stage);
      } else if (declares(stage, FillsRows.class)) {
        return Optional.empty();
      }
    }
    return Optional.of(rule).filter(last -> DenseRows.isByCoordinate(registry, last));
  }

  /** Whether such rows would reach a rule that is refused for them, and not only warned of. */
  public boolean refusesSparseRows() {
    return before.stream().noneMatch(stage -> declares(stage, FillsRows.class))
        && DenseRows.isRefused(registry, rule)
        && DenseRows.isByCoordinate(registry, rule);
  }

  /** The name of a stage to which one NaN may cost a whole row. */
  public Optional<String> losingRowsToNan() {
    return ruleType().isAnnotationPresent(SkipsNan.class)
        ? firstWithout(SkipsNan.class)
        : Optional.of(registry.describe(Aggregator.KIND, rule.name()).name());
  }

  /** The name of a pre-aggregator behind which the workers' weights mean nothing. */
  public Optional<String> losingWeights() {
    return firstWithout(KeepsWeights.class);
  }

  /** Whether the rule uses the workers' weights, if they reach it. */
  public boolean ruleTakesWeights() {
    return PythonNeeds.provided(registry.describe(Aggregator.KIND, rule.name()), rule)
        .contains(Weights.class);
  }

  /** Whether the workers' weights reach a rule that uses them. */
  public boolean takesWeights() {
    return ruleTakesWeights() && losingWeights().isEmpty();
  }

  /** Whether no stage rejects or shrinks an unusual row. */
  public boolean keepsOutliers() {
    return OutlierRules.among(
            registry,
            Map.of(Flags.PRE_AGGREGATORS.name(), before, Flags.AGGREGATOR.name(), List.of(rule)),
            f)
        .isEmpty();
  }

  /** Whether a stage's class has a trait. */
  public static boolean has(Class<?> stage, Trait trait) {
    Traits traits = stage.getAnnotation(Traits.class);
    return traits != null && List.of(traits.value()).contains(trait);
  }

  /**
   * Whether a stage of a stored run has a trait. Reading a folder loads none of the user's jars.
   */
  public static boolean has(Identity identity, Trait trait) {
    try (PluginRegistry bundled =
        PluginRegistry.load(List.of(PreAggregator.KIND, Aggregator.KIND), List.of())) {
      return has(bundled, PreAggregator.KIND, identity.stages(Flags.PRE_AGGREGATORS), trait)
          || has(bundled, Aggregator.KIND, identity.stages(Flags.AGGREGATOR), trait);
    }
  }

  private static boolean has(
      PluginRegistry bundled, PluginKind<?> kind, List<PluginSpec> stages, Trait trait) {
    for (PluginSpec stage : stages) {
      // A user's stage has no traits, whatever its name
      String name = stage.name();
      if (Retired.isAutoWinsorize(name)) {
        name = "winsorize";
      }
      if (bundled.knows(kind, name) && has(bundled.describe(kind, name).type(), trait)) {
        return trait != Trait.CLAMPS_BY_ARGUMENT || clamps(stage);
      }
    }
    return false;
  }

  private static boolean clamps(PluginSpec stage) {
    return !"false".equalsIgnoreCase(stage.args().get("clamp"));
  }

  private Class<?> ruleType() {
    return registry.describe(Aggregator.KIND, rule.name()).type();
  }

  private boolean declares(PluginSpec stage, Class<? extends Annotation> promise) {
    return registry.describe(PreAggregator.KIND, stage.name()).type().isAnnotationPresent(promise);
  }

  private Optional<String> firstWithout(Class<? extends Annotation> promise) {
    return before.stream()
        .filter(stage -> !declares(stage, promise))
        .findFirst()
        .map(stage -> registry.describe(PreAggregator.KIND, stage.name()).name());
  }
}
