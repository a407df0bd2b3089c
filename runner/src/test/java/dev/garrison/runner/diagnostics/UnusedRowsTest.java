package dev.garrison.runner.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.cluster.Assignment;
import dev.garrison.core.Seed;
import dev.garrison.runner.records.WorkerTotals;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnusedRowsTest {
  private static Assignment rows(int worker, int... rows) {
    return new Assignment(worker, rows, new Seed(0), new Seed(0));
  }

  private static WorkerTotals missed(int worker, int steps) {
    return new WorkerTotals(worker, 100L - steps, 0, steps, 0, 0, 0, 0);
  }

  @Test
  void rowsThatWereNeverUsedAreToldFromThoseThatWereOftenLeftOut() {
    assertEquals(
        List.of(
            "3 of the 6 training rows went unused, because worker 0 missed every step",
            "2 of the 6 training rows were used less than planned, because worker 1 missed over a tenth of the steps"),
        UnusedRows.of(
            List.of(rows(0, 0, 1, 2), rows(1, 3, 4), rows(2, 5)),
            List.of(missed(0, 100), missed(1, 11), missed(2, 10)),
            some -> some.length,
            true));
  }

  @Test
  void rowsThatAnotherWorkerHasTooAreNotLost() {
    assertEquals(
        List.of(),
        UnusedRows.of(
            List.of(rows(0, 0, 1), rows(1, 0, 1)),
            List.of(missed(0, 100), missed(1, 0)),
            some -> some.length,
            true));
  }

  @Test
  void aRowCountsByTheStepsThatItsMostReliableWorkerMissed() {
    List<Assignment> rows = List.of(rows(0, 0, 1, 2, 3), rows(1, 3, 4), rows(2, 5, 6, 7));
    List<WorkerTotals> workers = List.of(missed(0, 100), missed(1, 75), missed(2, 10));

    assertEquals((3 + 2 * 0.75) / 8, UnusedRows.share(rows, workers, some -> some.length, true));
    assertEquals(3.0 / 8, UnusedRows.share(rows, workers, some -> some.length, false));
  }
}
