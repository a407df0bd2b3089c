package dev.garrison.runner.diagnostics;

import com.google.common.collect.ImmutableList;
import dev.garrison.results.console.Table;
import dev.garrison.runner.records.WorkerTotals;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A table for a terminal, of the workers with late, missing or malformed proposals. */
public final class WorkersTable {
  private static final int MOST_ROWS = 20;
  private static final ImmutableList<String> TITLES =
      ImmutableList.of(
          "  worker",
          "  on time",
          "   late",
          "missing",
          "malformed",
          "excluded",
          "datagrams lost or late");

  private WorkersTable() {}

  /** The table; empty if all proposals were on time, well-formed and complete. */
  public static String of(List<WorkerTotals> workers) {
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
        "workers: %s of %s were always in time and well-formed; the others:%n"
            .formatted(good, good + faulty.size()));
    text.append(
        Table.text(
            TITLES.subList(0, TITLES.size() - (datagrams ? 0 : 1)),
            faulty.stream().limit(MOST_ROWS).map(WorkersTable::cells).toList(),
            column -> true));
    if (faulty.size() > MOST_ROWS) {
      text.append("     ... and %s more, in workers.csv%n".formatted(faulty.size() - MOST_ROWS));
    }
    return text.toString();
  }

  private static List<String> cells(WorkerTotals worker) {
    return Stream.of(
            worker.worker(),
            worker.onTime(),
            worker.late(),
            worker.missing(),
            worker.malformed(),
            worker.excluded(),
            lost(worker))
        .map(Object::toString)
        .toList();
  }

  /** The share of the worker's datagrams that were lost or late; empty if it has none. */
  private static String lost(WorkerTotals worker) {
    return worker.datagrams() == 0
        ? ""
        : String.format(Locale.ROOT, "%.2f%%", 100.0 * worker.datagramsLost() / worker.datagrams());
  }
}
