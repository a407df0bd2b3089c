package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.runner.trainers.Attendance;
import dev.garrison.runner.trainers.StepReport;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Says of workers what happened to their rows, where each sends several: see {@link Copies}.
 * Immutable.
 *
 * @param workers their number K
 * @param rows that each of them sends
 */
record Senders(int workers, int rows) {
  /** A worker is missing, late, malformed or excluded if one of its rows is. */
  StepReport ofWorkers(StepReport report) {
    if (rows == 1) {
      return report;
    }
    Attendance attendance = report.attendance();
    return new StepReport(
        report.step(),
        report.loss(),
        report.learningRate(),
        report.gradientNorm(),
        report.proposals(),
        new Attendance(
            owners(attendance.excluded()),
            owners(attendance.missing()),
            owners(attendance.late()),
            owners(attendance.malformed())),
        report.skipped(),
        report.defenceRuns(),
        report.times(),
        report.disagreements().stream()
            .map(one -> one.of(one.worker() % workers))
            .collect(ImmutableList.toImmutableList()),
        report.traffic());
  }

  private ImmutableList<Integer> owners(List<Integer> senders) {
    return senders.stream()
        .map(sender -> sender % workers)
        .collect(ImmutableSortedSet.toImmutableSortedSet(Integer::compare))
        .asList();
  }

  /** The sums over each worker's rows. */
  ImmutableList<WorkerCounts> ofWorkers(ImmutableList<WorkerCounts> senders) {
    return rows == 1
        ? senders
        : IntStream.range(0, workers)
            .mapToObj(worker ->
                IntStream.range(0, rows)
                    .mapToObj(row -> senders.get(row * workers + worker))
                    .reduce(new WorkerCounts(0, 0, 0, 0), WorkerCounts::plus))
            .collect(ImmutableList.toImmutableList());
  }
}
