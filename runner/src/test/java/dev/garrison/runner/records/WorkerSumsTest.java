package dev.garrison.runner.records;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.results.records.StepMetrics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WorkerSumsTest {
  private static final ImmutableList<Integer> NOBODY = ImmutableList.of();

  private static StepMetrics row(
      int proposals,
      ImmutableList<Integer> excluded,
      ImmutableList<Integer> missing,
      ImmutableList<Integer> late,
      ImmutableList<Integer> malformed) {
    return new StepMetrics(
        1, 0, 0, 0, 0, 0, 0, 0, 0, 0, proposals, excluded, missing, late, malformed, false, 0, 0,
        "c0ffee");
  }

  private static final WorkerCounts NONE = new WorkerCounts(0, 0, 0, 0);

  @Test
  void addsUpWhatTheRowsSay() {
    WorkerSums sums = new WorkerSums(3, Optional.empty());
    sums.add(row(2, ImmutableList.of(2), ImmutableList.of(1), NOBODY, ImmutableList.of(1)));
    sums.add(row(3, ImmutableList.of(2), NOBODY, ImmutableList.of(1), NOBODY));
    assertEquals(
        List.of(
            new WorkerTotals(0, 2, 0, 0, 0, 0, 0, 0),
            new WorkerTotals(1, 1, 1, 1, 1, 0, 40, 3),
            new WorkerTotals(2, 2, 0, 0, 0, 2, 0, 0)),
        sums.totals(List.of(NONE, new WorkerCounts(0, 0, 0, 0, 40, 3), NONE), false));
  }

  @Test
  void onlyThoseThatTookPartAreCounted() {
    WorkerSums sums = new WorkerSums(3, Optional.of(step -> Set.of(1, 2)));
    sums.add(row(2, NOBODY, NOBODY, NOBODY, NOBODY));
    assertEquals(
        List.of(
            new WorkerTotals(0, 0, 0, 0, 0, 0, 0, 0),
            new WorkerTotals(1, 1, 0, 0, 0, 0, 0, 0),
            new WorkerTotals(2, 1, 0, 0, 0, 0, 0, 0)),
        sums.totals(List.of(NONE, NONE, NONE), false));
  }

  @Test
  void stepsWithFewerOrMoreWorkersCountForThoseThatWereThere() {
    WorkerSums sums = new WorkerSums(3, Optional.empty());
    sums.add(row(1, NOBODY, ImmutableList.of(1), NOBODY, NOBODY));
    sums.add(row(4, ImmutableList.of(4), ImmutableList.of(3), NOBODY, NOBODY));
    assertEquals(
        List.of(
            new WorkerTotals(0, 2, 0, 0, 0, 0, 0, 0),
            new WorkerTotals(1, 1, 0, 1, 0, 0, 0, 0),
            new WorkerTotals(2, 1, 0, 0, 0, 0, 0, 0)),
        sums.totals(List.of(NONE, NONE, NONE), false));
  }
}
