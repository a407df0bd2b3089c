package dev.garrison.aggregators;

import dev.garrison.core.PluginSpec;
import dev.garrison.core.Stateful;
import dev.garrison.core.UserException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A rule that works for another one. */
final class InnerRule {
  private InnerRule() {}

  /**
   * Builds it.
   *
   * @param owner name of the outer rule
   * @param origin says where n and f come from, which the user did not give
   */
  static Aggregator create(String owner, PluginSpec rule, RuleContext context, String origin) {
    try {
      return context.rule(rule);
    } catch (UserException e) {
      // Any other mistake is not about numbers
      boolean refused = e.getCause() instanceof IllegalArgumentException;
      throw new UserException(
          "%s: %s%s".formatted(owner, e.getMessage(), refused ? "; " + origin : ""), e);
    }
  }

  /**
   * The rule for each number of rows that were left out and have spent one of the f. Refuses a rule
   * with a memory.
   */
  static List<Aggregator> byRowsLeftOut(String owner, PluginSpec rule, RuleContext context) {
    Cohort cohort = context.cohort();
    String origin =
        "its argument rule must work with %d to %d proposals"
            .formatted(cohort.n() - cohort.f(), cohort.n());
    List<Aggregator> rules =
        IntStream.rangeClosed(0, cohort.f())
            .mapToObj(gone ->
                create(
                    owner,
                    rule,
                    context.with(Cohort.class, new Cohort(cohort.n() - gone, cohort.f() - gone)),
                    origin))
            .toList();
    if (rules.get(0) instanceof Stateful) {
      throw new IllegalArgumentException("needs a rule without a memory, got " + rule.name());
    }
    return rules;
  }

  /** Runs a rule over some rows, by rising number, and passes on whom it excludes. */
  static void aggregate(Proposals proposals, int[] group, Aggregator rule, float[] result) {
    Proposals part = proposals.only(group);
    RuleCalls.aggregate(rule, part, result);
    int[] excluded = part.excludedWorkers();
    for (int row : group) {
      if (Arrays.binarySearch(excluded, proposals.worker(row)) >= 0) {
        proposals.exclude(row);
      }
    }
  }
}
