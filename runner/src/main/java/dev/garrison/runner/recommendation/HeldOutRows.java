package dev.garrison.runner.recommendation;

import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.sites.ClassCounts;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The rows of one worker's share on which a trial is scored.
 *
 * @param classes how many classes they have; 1 if the scoring ignores classes
 * @param worth the number of equally weighted rows whose mean loss would be as precise
 */
record HeldOutRows(List<Integer> rows, int classes, double worth) {
  /** Returns rows that all count the same. */
  static HeldOutRows plain(int[] rows) {
    return new HeldOutRows(IntStream.of(rows).boxed().toList(), 1, rows.length);
  }

  /** Returns rows whose classes count the same, so that the rarest decides most of the error. */
  static HeldOutRows balanced(Dataset data, int[] rows) {
    int[] sizes =
        IntStream.of(new ClassCounts(data, IntStream.of(rows)).toArray())
            .filter(size -> size > 0)
            .toArray();
    double variance = IntStream.of(sizes).mapToDouble(size -> 1.0 / size).sum();
    double worth = (double) sizes.length * sizes.length / variance;
    return new HeldOutRows(IntStream.of(rows).boxed().toList(), sizes.length, worth);
  }

  /**
   * Returns the shares that tell most about all classes. One that lacks a rare class rewards a
   * model for being sure of the others, and so favours a rate that is too high. At most f of the
   * chosen shares are bad, however they are chosen.
   *
   * @param enough the worth beyond which a share is no better, since no more of it is read
   */
  static List<HeldOutRows> mostTelling(List<HeldOutRows> all, int count, double enough) {
    Comparator<HeldOutRows> byMerit =
        Comparator.comparingInt(HeldOutRows::classes)
            .thenComparingDouble(share -> Math.min(enough, share.worth));
    return all.stream().sorted(byMerit.reversed()).limit(count).toList();
  }
}
