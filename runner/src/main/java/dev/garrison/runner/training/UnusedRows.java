package dev.garrison.runner.training;

import com.google.common.base.Joiner;
import dev.garrison.cluster.Assignment;
import dev.garrison.runner.records.WorkerTotals;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Counts the training examples that a cluster's absent workers kept from the model. */
final class UnusedRows {
  private static final int MOST_NAMED = 10;

  private UnusedRows() {}

  /**
   * Describes the rows that were never used, and those that were often left out.
   *
   * @param count the number of rows in some of the assignments' entries
   * @param synchronous whether a worker that is there proposes at every step
   */
  static List<String> of(
      Collection<Assignment> assignments,
      List<WorkerTotals> workers,
      ToIntFunction<int[]> count,
      boolean synchronous) {
    return Stream.of(
            describe(
                assignments,
                workers,
                count,
                one -> one.onTime() == 0 && one.missing() > 0,
                "%s went unused, because %s missed every step"),
            describe(
                assignments,
                workers,
                count,
                one ->
                    synchronous
                        && one.onTime() > 0
                        && 10 * one.missing() > one.onTime() + one.missing(),
                "%s were used less than planned, because %s missed over a tenth of the steps"))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<String> describe(
      Collection<Assignment> assignments,
      List<WorkerTotals> workers,
      ToIntFunction<int[]> count,
      Predicate<WorkerTotals> isAbsent,
      String sentence) {
    List<Integer> absent = workers.stream().filter(isAbsent).map(WorkerTotals::worker).toList();
    if (absent.isEmpty()) {
      return Optional.empty();
    }
    BitSet lost = new BitSet();
    BitSet used = new BitSet();
    for (Assignment one : assignments) {
      // A worker that computes several batches has an assignment for each
      BitSet rows = absent.contains(one.worker() % workers.size()) ? lost : used;
      IntStream.of(one.shard()).forEach(rows::set);
    }
    lost.andNot(used);
    int unused = count.applyAsInt(lost.stream().toArray());
    return lost.isEmpty()
        ? Optional.empty()
        : Optional.of(
            sentence.formatted(
                "%d of the %d training rows"
                    .formatted(unused, unused + count.applyAsInt(used.stream().toArray())),
                absent.size() > MOST_NAMED
                    ? absent.size() + " workers"
                    : (absent.size() == 1 ? "worker " : "workers ")
                        + Joiner.on(", ").join(absent)));
  }
}
