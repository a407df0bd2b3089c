package dev.garrison.aggregators;

import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.Stateful;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A rule that works for another one. */
final class InnerRule {
  private InnerRule() {}

  static Aggregator create(PluginRegistry registry, PluginSpec rule, Cohort cohort, Seed seed) {
    return registry.create(
        Aggregator.KIND,
        rule,
        Bindings.none()
            .with(Cohort.class, cohort)
            .with(Seed.class, seed)
            .with(Weights.class, Weights.equal())
            .with(PluginRegistry.class, registry));
  }

  /**
   * The rule for each number of rows that were left out and have spent one of the f. Refuses a rule
   * with a memory.
   */
  static List<Aggregator> byRowsLeftOut(
      PluginRegistry registry, PluginSpec rule, Cohort cohort, Seed seed) {
    List<Aggregator> rules =
        IntStream.rangeClosed(0, cohort.f())
            .mapToObj(
                gone ->
                    create(registry, rule, new Cohort(cohort.n() - gone, cohort.f() - gone), seed))
            .toList();
    if (rules.get(0) instanceof Stateful) {
      throw new IllegalArgumentException("needs a rule without a memory, got " + rule.name());
    }
    return rules;
  }

  /** Runs a rule over some rows, by rising number, and passes on whom it excludes. */
  static void aggregate(Proposals proposals, int[] group, Aggregator rule, float[] result) {
    Proposals part = proposals.only(group);
    rule.aggregate(part, result);
    int[] excluded = part.excludedWorkers();
    for (int row : group) {
      if (Arrays.binarySearch(excluded, proposals.worker(row)) >= 0) {
        proposals.exclude(row);
      }
    }
  }
}
