package dev.garrison.runner.defence;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.CoordinateWise;
import dev.garrison.aggregators.FillsRows;
import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.NeedsDenseRows;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.Traits.Trait;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the stages that go wrong at coordinates where most rows are zero. */
public final class DenseRows {

  /** So many that a rule which trims a small share trims at least one row. */
  private static final Cohort COHORT = new Cohort(1001, 100);

  private DenseRows() {}

  /** Whether a rule that {@link #isByCoordinate} is refused, not only warned of. */
  public static boolean isRefused(PluginRegistry registry, PluginSpec spec) {
    PluginDescription rule = registry.describe(Aggregator.KIND, spec.name());
    return DefenceProperties.has(rule.type(), Trait.REFUSES_SPARSE_ROWS)
        || rule.arguments().stream()
            .filter(inner -> inner.name().equals("rule") && inner.type().equals("plugin"))
            .map(inner -> PluginSpec.parse(spec.args().getOrDefault("rule", inner.defaultValue())))
            .filter(inner -> registry.knows(Aggregator.KIND, inner.name()))
            .anyMatch(inner -> isRefused(registry, inner));
  }

  /** Whether a rule, or the one inside it, judges each coordinate by itself. */
  public static boolean isByCoordinate(PluginRegistry registry, PluginSpec spec) {
    PluginDescription rule = registry.describe(Aggregator.KIND, spec.name());
    Map<String, String> values = arguments(registry, Aggregator.KIND, spec);
    return needsDenseRows(rule.type(), values)
        || (rule.type().isAnnotationPresent(CoordinateWise.class)
            && !rule.type().isAnnotationPresent(NeedsDenseRows.class)
            && !keepsLoneValue(registry, spec))
        || rule.arguments().stream()
            .filter(argument -> argument.type().equals("plugin"))
            .map(argument -> PluginSpec.parse(values.get(argument.name())))
            .anyMatch(inner ->
                (registry.knows(Aggregator.KIND, inner.name()) || isRuleClass(inner.name(), rule))
                    && isByCoordinate(registry, inner));
  }

  private static boolean isRuleClass(String name, PluginDescription outer) {
    try {
      return Aggregator.class.isAssignableFrom(
          Class.forName(name, false, outer.type().getClassLoader()));
    } catch (ClassNotFoundException e) {
      // The argument names a plugin of another kind, or none
      return false;
    }
  }

  private static boolean needsDenseRows(Class<?> type, Map<String, String> arguments) {
    NeedsDenseRows declared = type.getAnnotation(NeedsDenseRows.class);
    if (declared == null) {
      return false;
    }
    List<String> given =
        arguments.entrySet().stream()
            .map(entry -> Ascii.toLowerCase(entry.getKey() + ":" + entry.getValue()))
            .toList();
    return declared.unless().length == 0
        || Stream.of(declared.unless())
            .anyMatch(any -> Splitter.on('|').splitToStream(any).noneMatch(given::contains));
  }

  /** Whether a pre-aggregator does. One that keeps outliers keeps a lone value too. */
  static boolean areNeededBy(PluginRegistry registry, PluginSpec spec, int f) {
    Class<?> type = registry.describe(PreAggregator.KIND, spec.name()).type();
    KeepsOutliers keeps = type.getAnnotation(KeepsOutliers.class);
    if (keeps != null && keeps.onlyAtZeroF() && f == 0) {
      return false;
    }
    return type.isAnnotationPresent(NeedsDenseRows.class)
        ? needsDenseRows(type, arguments(registry, PreAggregator.KIND, spec))
        : type.isAnnotationPresent(CoordinateWise.class)
            && !type.isAnnotationPresent(FillsRows.class)
            && (keeps == null || keeps.onlyAtZeroF());
  }

  private static Map<String, String> arguments(
      PluginRegistry registry, PluginKind<?> kind, PluginSpec spec) {
    Map<String, String> values = new HashMap<>(registry.spelled(kind, spec).args());
    registry
        .describe(kind, spec.name())
        .arguments()
        .forEach(argument -> values.putIfAbsent(argument.name(), argument.defaultValue()));
    return values;
  }

  /**
   * Returns whether a new instance of a rule keeps a value that only one worker sends. That tells
   * coordinate-wise means, which work on sparse rows, from medians and their like.
   */
  private static boolean keepsLoneValue(PluginRegistry registry, PluginSpec rule) {
    float[][] rows = new float[COHORT.n()][3];
    rows[0][0] = 1e-3f;
    rows[1][1] = -1e-3f;
    float[] out = new float[3];
    try {
      RuleContext.of(registry, COHORT, new Seed(0)).rule(rule).aggregate(Proposals.of(rows), out);
    } catch (RuntimeException e) {
      // A rule that works only within its run cannot be tried, so its declaration decides
      return false;
    }
    float halfTheMean = rows[0][0] / COHORT.n() / 2;
    return out[0] > halfTheMean && out[1] < -halfTheMean && out[2] == 0;
  }
}
