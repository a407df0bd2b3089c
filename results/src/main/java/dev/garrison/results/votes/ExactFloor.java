package dev.garrison.results.votes;

import com.google.common.collect.ContiguousSet;
import com.google.common.collect.Sets;
import com.google.common.math.IntMath;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import java.util.Optional;

/**
 * Counts the right answers that remain if the same f of k models lie on all examples.
 *
 * <p>Formula: the minimum, over all sets of f models, of the number of right answers that {@link
 * Plurality#withstands(int[]) withstand} that set. Not thread-safe. Cost: C(k, f) · k · f for each
 * right answer with a lead below 2f.
 *
 * <p>Paper: Chen et al. 2022, the collective certificate, arXiv 2205.13176.
 */
final class ExactFloor {
  private final int f;
  private final int[][] liarSets;
  private final long[] lostBySet;
  private long right;

  private ExactFloor(int models, int f) {
    this.f = f;
    liarSets =
        Sets.combinations(ContiguousSet.closedOpen(0, models), f).stream()
            .map(Ints::toArray)
            .toArray(int[][]::new);
    lostBySet = new long[liarSets.length];
  }

  /** Returns a new counter, or nothing if there are too many sets to try. */
  static Optional<ExactFloor> create(int models, int f) {
    return IntMath.binomial(models, f) <= VoteScores.MAX_LIAR_SETS
        ? Optional.of(new ExactFloor(models, f))
        : Optional.empty();
  }

  /** Adds an example whose winner is its true class. Liars would leave a wrong answer as it is. */
  void addRightAnswer(Plurality vote) {
    right++;
    if (!vote.withstands(f)) {
      for (int set = 0; set < liarSets.length; set++) {
        lostBySet[set] += vote.withstands(liarSets[set]) ? 0 : 1;
      }
    }
  }

  /** Returns the number of right answers that the most harmful set cannot change. */
  long remaining() {
    return right - Longs.max(lostBySet);
  }
}
