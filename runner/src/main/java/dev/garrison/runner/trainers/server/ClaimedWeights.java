package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Weights;
import dev.garrison.cluster.Assignments;
import dev.garrison.cluster.pools.SeatedPool;
import dev.garrison.runner.config.Rounds;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.RowCounts;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Weights from the numbers of examples that sites claim. Beside the user's cap, no claim counts for
 * more than the (f+1)-th greatest, which an honest site reaches too. The cap then falls until no f
 * sites hold half of a step's weight, so that no claim can make the rule refuse a step.
 */
final class ClaimedWeights {
  private ClaimedWeights() {}

  /** Returns the workers' weights at the first step of a weighted run. */
  static Weights first(TrainerParts parts, WorkerPlan plan, Rounds rounds, Cohort cohort) {
    Assignments assignments = plan.countedAssignments();
    if (parts.config().isFederated() && rounds.weightCap().isPresent()) {
      return Weights.of(
          of(
              assignments.weights(),
              rounds.weightCap().getAsLong(),
              cohort,
              IntStream.range(0, plan.settings().count()).toArray()));
    }
    RowCounts counts = new RowCounts(parts.experiment().train(), assignments, cohort.f());
    if (counts.areClaims()) {
      return Weights.of(
          ofShards(
              assignments.weights(),
              Math.min(counts.cap(), rounds.weightCap().orElse(Long.MAX_VALUE)),
              cohort));
    }
    Weights examples = Weights.of(assignments.weights());
    return rounds.weightCap().isPresent()
        ? examples.capped(rounds.weightCap().getAsLong())
        : examples;
  }

  /** Reports the weights before the rule's step, whenever they have changed. */
  static void follow(SeatedPool pool, long cap, Cohort cohort, Consumer<Weights> changed) {
    AtomicReference<long[]> last = new AtomicReference<>();
    pool.whenAnswered(answered -> {
      long[] weights = of(pool.claims(), cap, cohort, answered);
      if (!Arrays.equals(weights, last.getAndSet(weights))) {
        changed.accept(Weights.of(weights));
      }
    });
  }

  /**
   * The weight of each seat.
   *
   * @param claims by seat; 0 for an empty one
   * @param cohort of a step
   * @param answered the seats of this step's proposals
   */
  static long[] of(long[] claims, long cap, Cohort cohort, int[] answered) {
    long[] made = LongStream.of(claims).filter(claim -> claim > 0).sorted().toArray();
    long high = made.length > cohort.f() ? Math.min(cap, made[made.length - 1 - cohort.f()]) : 1;
    long low = 1;
    for (long tried = high; low < high; tried = (low + high + 1) / 2) {
      long[] weights = capped(claims, tried);
      if (isSafe(LongStream.of(weights), cohort.n(), cohort.f())
          && isSafe(
              IntStream.of(answered).mapToLong(seat -> weights[seat]),
              answered.length,
              cohort.f())) {
        low = tried;
      } else {
        high = tried - 1;
      }
    }
    return capped(claims, low);
  }

  /** The weights of workers on shards. Claims that cannot dominate a step stand as they are. */
  static long[] ofShards(long[] claims, long cap, Cohort cohort) {
    long[] weights = capped(claims, cap);
    return isSafe(LongStream.of(weights), cohort.n(), cohort.f())
        ? weights
        : of(claims, cap, cohort, IntStream.range(0, claims.length).toArray());
  }

  private static long[] capped(long[] claims, long cap) {
    return LongStream.of(claims).map(claim -> claim == 0 ? cap : Math.min(claim, cap)).toArray();
  }

  /** Whether the f greatest weights sum to less than the n − f least. */
  private static boolean isSafe(LongStream weights, int n, int f) {
    long[] sorted = weights.sorted().toArray();
    return n > f
        && Arrays.stream(sorted, sorted.length - f, sorted.length).sum()
            < Arrays.stream(sorted, 0, n - f).sum();
  }
}
