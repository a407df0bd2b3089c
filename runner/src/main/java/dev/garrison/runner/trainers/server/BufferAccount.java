package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.core.Stateful;
import dev.garrison.runner.stored.StoredCounts;
import dev.garrison.runner.trainers.Attendance;
import dev.garrison.runner.trainers.StepReport;
import java.util.List;
import java.util.Map;

/**
 * Counts whose proposals were in an asynchronous server's buffers. A worker that is still computing
 * is neither on time nor missing, so metrics.csv cannot tell, and the checkpoint does. One thread.
 */
final class BufferAccount implements Stateful {
  private static final String COUNTED = "counted";

  private final WorkerPool pool;
  private final long[] counted;
  private List<WorkerCounts> before;

  BufferAccount(WorkerPool pool) {
    this.pool = pool;
    this.before = pool.counts();
    this.counted = new long[before.size()];
  }

  /** Notes a step. Returns its report, in which only those are missing that failed to answer. */
  StepReport note(StepReport report, List<WorkerResult> answers) {
    answers.forEach(answer -> counted[answer.worker()]++);
    List<WorkerCounts> now = pool.counts();
    Attendance all = report.attendance();
    ImmutableList<Integer> missing =
        all.missing().stream()
            .filter(id -> now.get(id).missing() > before.get(id).missing())
            .collect(ImmutableList.toImmutableList());
    before = now;
    return new StepReport(
        report.step(),
        report.loss(),
        report.learningRate(),
        report.gradientNorm(),
        report.proposals(),
        new Attendance(all.excluded(), missing, all.late(), all.malformed()),
        report.skipped(),
        report.defenceRuns(),
        report.times(),
        report.disagreements(),
        report.traffic());
  }

  /** The pool's counts, with the proposals on time since the run's first step. */
  ImmutableList<WorkerCounts> counts() {
    return Streams.mapWithIndex(
            pool.counts().stream(),
            (its, id) ->
                new WorkerCounts(counted[(int) id], its.late(), its.missing(), its.malformed()))
        .collect(ImmutableList.toImmutableList());
  }

  @Override
  public Map<String, float[]> state() {
    return Map.of(COUNTED, StoredCounts.of(counted));
  }

  @Override
  public void restore(Map<String, float[]> state) {
    // A stored run that kept no account has one from the step at which it is resumed
    if (state.containsKey(COUNTED)) {
      StoredCounts.read(state.get(COUNTED), counted);
    }
  }
}
