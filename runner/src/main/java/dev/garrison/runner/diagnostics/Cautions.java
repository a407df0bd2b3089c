package dev.garrison.runner.diagnostics;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Traits.Trait;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.marks.Caution;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.defence.DefenceProperties;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the parts of a defence that run with a default which does not protect. */
public final class Cautions {
  private Cautions() {}

  /** A warning for each, including rules inside other plugins. None unless a worker may lie. */
  public static List<String> of(PluginRegistry registry, RunConfig config) {
    if (config.population().declared() == 0 && config.population().faulty().isEmpty()) {
      return List.of();
    }
    Stream<String> ofDefaults =
        Stream.of(config.aggregator(), config.trainer()).flatMap(spec -> named(registry, spec));
    return Stream.concat(ofDefaults, ofMissingSupport(registry, config)).distinct().toList();
  }

  /** Returns the report's line on backdoors, for a rule that lets every row count. */
  public static Optional<String> backdoorNote(PluginRegistry registry, RunConfig config) {
    return Optional.of(config.aggregator())
        .filter(rule -> has(registry, Aggregator.KIND, rule, Trait.NEEDS_FIXED_CLIPPING))
        .map(rule ->
            "the rule %s lets plain backdoors pass; winsorize with caf slows them"
                .formatted(rule.name()));
  }

  /** Warns if a rule that lets every row count lacks the clipping or the damping that it needs. */
  private static Stream<String> ofMissingSupport(PluginRegistry registry, RunConfig config) {
    boolean clips =
        config.preAggregators().stream()
            .anyMatch(stage -> has(registry, PreAggregator.KIND, stage, Trait.CLIPS_AT_FIXED_NORM));
    if (!has(registry, Aggregator.KIND, config.aggregator(), Trait.NEEDS_FIXED_CLIPPING)) {
      return Stream.empty();
    }
    String rule = config.aggregator().name();
    Stream.Builder<String> warnings = Stream.builder();
    if (!clips) {
      warnings.add(
          rule
              + ": without a fixed clipping, a liar can make training diverge; add --pre-aggregators clipping,threshold:NORM with the norm of an honest proposal");
    }
    if (config.momentum().beta() > 0 && !config.momentum().looksAhead()) {
      warnings.add(
          rule
              + ": with plain worker momentum, a liar can make training oscillate; add --look-ahead auto");
    }
    return warnings.build();
  }

  private static boolean has(
      PluginRegistry registry, PluginKind<?> kind, PluginSpec spec, Trait trait) {
    return registry.knows(kind, spec.name())
        && DefenceProperties.has(registry.describe(kind, spec.name()).type(), trait);
  }

  /** An argument does not say which kind of plugin it names, so all of that name are searched. */
  private static Stream<String> named(PluginRegistry registry, PluginSpec spec) {
    return registry.kinds().stream()
        .filter(kind -> registry.knows(kind, spec.name()))
        .flatMap(kind ->
            within(registry, registry.describe(kind, spec.name()), registry.spelled(kind, spec)));
  }

  private static Stream<String> within(
      PluginRegistry registry, PluginDescription plugin, PluginSpec spec) {
    return Stream.concat(
        Stream.ofNullable(plugin.type().getAnnotation(Caution.class))
            .filter(caution -> !isChanged(plugin, spec, caution.unlessChanged()))
            .map(caution -> plugin.name() + ": " + caution.value()),
        plugin.arguments().stream()
            .filter(argument -> argument.type().equals("plugin"))
            .map(argument -> argument.name())
            .filter(spec.args()::containsKey)
            .flatMap(name -> named(registry, PluginSpec.parse(spec.args().get(name)))));
  }

  private static boolean isChanged(PluginDescription plugin, PluginSpec spec, String name) {
    return spec.args().containsKey(name)
        && plugin.arguments().stream()
            .noneMatch(argument ->
                argument.name().equals(name)
                    && spec.args().get(name).equals(argument.defaultValue()));
  }
}
