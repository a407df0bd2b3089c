package dev.garrison.aggregators;

import dev.garrison.aggregators.kernels.Ranks;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a rule that tolerates f Byzantine workers demands of weights: no f of the workers hold half.
 *
 * <p>Formula: 2T &lt; W, T being the sum of the f greatest weights, W that of all. With equal
 * weights this is n ≥ 2f + 1. Leaving out a row and lowering f by one never breaks it; missing
 * workers can.
 */
final class WeightLimit {
  private final String rule;
  private final Weights weights;

  /**
   * @param rule its registered name
   * @param cohort the n that may come at a step are any of those that have a weight
   * @throws IllegalArgumentException if f of them could hold half of the weight, naming them, and
   *     the greatest cap on all weights with which none could
   */
  WeightLimit(String rule, Cohort cohort, Weights weights) {
    this.rule = rule;
    this.weights = weights.checkFor(cohort);
    if (weights.isEqual()) {
      return;
    }
    // The worst that can come: the f heaviest, and of the others the lightest
    int[] heaviestFirst = heaviestFirst(IntStream.range(0, weights.workers(cohort.n())).toArray());
    int f = cohort.f();
    int lightest = heaviestFirst.length - cohort.n() + f;
    int[] worst =
        IntStream.range(0, heaviestFirst.length)
            .filter(i -> i < f || i >= lightest)
            .map(i -> heaviestFirst[i])
            .toArray();
    if (!holds(worst, f, Long.MAX_VALUE)) {
      throw new IllegalArgumentException(
          "%s, got %s; --weight-cap %d would do"
              .formatted(demand(f), held(worst, f, ""), greatestCap(worst, f)));
    }
  }

  /**
   * Check at a step.
   *
   * @param workers whose rows are usable
   * @param f how many of them may be Byzantine
   * @throws NotEnoughProposalsException if f of them hold half of their weight
   */
  void checkStep(int[] workers, int f) {
    if (weights.isEqual()) {
      return;
    }
    int[] heaviestFirst = heaviestFirst(workers);
    if (!holds(heaviestFirst, f, Long.MAX_VALUE)) {
      throw new NotEnoughProposalsException(
          demand(f) + ", got " + held(heaviestFirst, f, " in usable proposals"));
    }
  }

  /** Whether the first f, the heaviest, weigh less than the others. */
  private boolean holds(int[] heaviestFirst, int f, long cap) {
    return sum(heaviestFirst, 0, f, cap) < sum(heaviestFirst, f, heaviestFirst.length, cap);
  }

  /** By bisection: the heaviest workers' share only falls with the cap. */
  private long greatestCap(int[] heaviestFirst, int f) {
    long does = 1;
    long doesNot = weights.of(heaviestFirst[0]);
    while (doesNot - does > 1) {
      long cap = does + (doesNot - does) / 2;
      if (holds(heaviestFirst, f, cap)) {
        does = cap;
      } else {
        doesNot = cap;
      }
    }
    return does;
  }

  private int[] heaviestFirst(int[] workers) {
    int[] order = Ranks.ascending(workers.length, i -> -weights.of(workers[i]));
    return IntStream.of(order).map(i -> workers[i]).toArray();
  }

  private long sum(int[] workers, int from, int to, long cap) {
    long sum = 0;
    for (int i = from; i < Math.min(to, workers.length); i++) {
      sum += Math.min(weights.of(workers[i]), cap);
    }
    return sum;
  }

  private String demand(int f) {
    return rule + ": no " + (f == 1 ? "worker" : f + " workers") + " may hold half of the weight";
  }

  private String held(int[] heaviestFirst, int f, String where) {
    long all = sum(heaviestFirst, 0, heaviestFirst.length, Long.MAX_VALUE);
    String names =
        IntStream.of(heaviestFirst)
            .limit(f)
            .mapToObj(worker -> worker + " (" + weights.of(worker) + ")")
            .collect(Collectors.joining(", "));
    return "2 x %d of %d%s: worker%s %s"
        .formatted(sum(heaviestFirst, 0, f, Long.MAX_VALUE), all, where, f == 1 ? "" : "s", names);
  }
}
