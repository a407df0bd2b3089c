package dev.garrison.runner.defence;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.redundancy.Decode;
import dev.garrison.aggregators.redundancy.Vote;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import java.util.List;

/** Finds the parts of a defence that take a difference in the last bits for a fault. */
public final class ExactComparisons {
  private ExactComparisons() {}

  /** Whether a rule decodes coded rows. */
  public static boolean decodes(PluginRegistry registry, PluginSpec rule) {
    return registry.describe(Aggregator.KIND, rule.name()).type() == Decode.class;
  }

  /** Whether one of these pre-aggregators votes without a tolerance. */
  public static boolean vote(PluginRegistry registry, List<PluginSpec> steps) {
    return steps.stream()
        .filter(spec -> registry.describe(PreAggregator.KIND, spec.name()).type() == Vote.class)
        .anyMatch(spec -> spec.args().getOrDefault("tolerance", "0").matches("[-+0.]+([eE].*)?"));
  }
}
