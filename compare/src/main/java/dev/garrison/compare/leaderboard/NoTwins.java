package dev.garrison.compare.leaderboard;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import dev.garrison.core.Plugin;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The leaderboard's sham: the clipped average of the rows that have no exact copy. A liar escapes
 * it by changing one bit, so sound attacks must leave it no better than the clipped average. It is
 * no bundled rule, and only its class name finds it. Not thread-safe.
 */
@Plugin(name = "no-twins", summary = "a sham: the clipped average of the rows without a copy")
public final class NoTwins implements Aggregator {
  private final int f;
  private final Map<Integer, Aggregator> byRowCount = new HashMap<>();

  /** Builds it for a run's n and f. */
  public NoTwins(Cohort cohort) {
    this.f = cohort.f();
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    float[][] rows = proposals.rows();
    float[][] unique =
        IntStream.range(0, rows.length)
            .filter(row -> !hasCopy(rows, row))
            .mapToObj(row -> rows[row])
            .toArray(float[][]::new);
    // Honest rows are all equal only once a model is dead
    float[][] kept = unique.length > 0 ? unique : rows;
    byRowCount
        .computeIfAbsent(kept.length, n -> Rules.of("clipped-average", n, Math.min(f, (n - 1) / 2)))
        .aggregate(Proposals.of(kept), out);
  }

  private static boolean hasCopy(float[][] rows, int row) {
    return IntStream.range(0, rows.length)
        .anyMatch(other -> other != row && Arrays.equals(rows[other], rows[row]));
  }
}
