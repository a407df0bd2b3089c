package dev.garrison.runner.training;

import dev.garrison.runner.records.WorkerTotals;
import java.util.List;
import java.util.Locale;

/** A table for a terminal, of the workers with late, missing or malformed proposals. */
final class WorkersTable {
  private static final int MOST_ROWS = 20;
  private static final String ROW = "%8s %10s %8s %8s %10s %9s%s%n";

  private WorkersTable() {}

  /** The table; empty if all proposals were on time, well-formed and complete. */
  static String of(List<WorkerTotals> workers) {
    List<WorkerTotals> faulty = workers.stream().filter(worker -> !worker.isPerfect()).toList();
    if (faulty.isEmpty()) {
      return "";
    }
    boolean datagrams = faulty.stream().anyMatch(worker -> worker.datagrams() > 0);
    // Workers that were never asked do not count
    long good =
        workers.stream().filter(worker -> worker.isPerfect() && worker.onTime() > 0).count();
    StringBuilder text = new StringBuilder();
    text.append(
        String.format(
            Locale.ROOT,
            "workers: %d of %d were always in time and well-formed; the others:%n",
            good,
            good + faulty.size()));
    text.append(
        String.format(
            Locale.ROOT,
            ROW,
            "worker",
            "on time",
            "late",
            "missing",
            "malformed",
            "excluded",
            datagrams ? "  lost on the way" : ""));
    for (WorkerTotals worker : faulty.subList(0, Math.min(MOST_ROWS, faulty.size()))) {
      text.append(
          String.format(
              Locale.ROOT,
              ROW,
              worker.worker(),
              worker.onTime(),
              worker.late(),
              worker.missing(),
              worker.malformed(),
              worker.excluded(),
              datagrams ? lost(worker) : ""));
    }
    if (faulty.size() > MOST_ROWS) {
      text.append(
          String.format(
              Locale.ROOT, "     ... and %d more, in workers.csv%n", faulty.size() - MOST_ROWS));
    }
    return text.toString();
  }

  /**
   * The share of the worker's datagrams that were lost, aligned with its heading; empty if it has
   * none.
   */
  private static String lost(WorkerTotals worker) {
    return worker.datagrams() == 0
        ? ""
        : String.format(
            Locale.ROOT, "%16.2f%%", 100.0 * worker.datagramsLost() / worker.datagrams());
  }
}
