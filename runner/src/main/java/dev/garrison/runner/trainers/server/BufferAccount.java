package dev.garrison.runner.trainers.server;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import dev.garrison.runner.trainers.Attendance;
import dev.garrison.runner.trainers.StepReport;
import java.util.List;

/**
 * Counts whose proposals were in an asynchronous server's buffers. A worker that is still computing
 * is neither on time nor missing, so metrics.csv cannot tell, and the checkpoint does. One thread.
 */
final class BufferAccount implements TypedStateful {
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
  public State save() {
    return new State().putValue(COUNTED, counted.clone());
  }

  @Override
  public void load(State state) {
    // A stored run that kept no account has one from the step at which it is resumed
    long[] saved = state.find(COUNTED, long[].class).orElse(counted);
    checkArgument(saved.length == counted.length, "it counts other workers");
    System.arraycopy(saved, 0, counted, 0, counted.length);
  }
}
