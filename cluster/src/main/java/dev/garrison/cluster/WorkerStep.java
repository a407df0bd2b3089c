package dev.garrison.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.aggregators.space.Row;
import dev.garrison.attacks.ProtocolFault;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.experiments.BatchGradient;
import dev.garrison.experiments.Parameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * One worker's computation for one step. It ends with the worker's answer, or when the server gives
 * up waiting; an answer after that is dropped, and its row returns to the pool.
 */
final class WorkerStep implements Runnable {
  private static final Logger LOG = LogManager.getLogger();

  private final LogicalWorker worker;
  private final long step;
  private final LocalWork work;
  private final Parameters parameters;
  private final RowBuffers<Payload> rows;
  private final Computing slots;
  private final ScheduledExecutorService later;
  private final WorkerTallies tallies;
  private final MedianResponseTime half;
  private final CompletableFuture<Optional<WorkerResult>> answer = new CompletableFuture<>();
  private final CountDownLatch computed = new CountDownLatch(1);
  private final List<WorkerStep> twins = new ArrayList<>();
  private volatile boolean finished;

  /** Null unless {@link #prepare} has taken the row. */
  private Payload prepared;

  /** Null unless {@link #finishOnDevice} has left nothing to compute. */
  private WorkerOutcome known;

  /**
   * @param parameters closed by this task when it is done
   * @param slots at least as many as there are threads
   * @param later schedules delayed answers
   * @param tallies count late and malformed answers
   * @param half notified when the worker is done
   */
  WorkerStep(
      LogicalWorker worker,
      long step,
      LocalWork work,
      Parameters parameters,
      RowBuffers<Payload> rows,
      Computing slots,
      ScheduledExecutorService later,
      WorkerTallies tallies,
      MedianResponseTime half) {
    this.worker = worker;
    this.step = step;
    this.work = work;
    this.parameters = parameters;
    this.rows = rows;
    this.slots = slots;
    this.later = later;
    this.tallies = tallies;
    this.half = half;
  }

  /**
   * Has another worker send what this one computes, in place of the same computation. Before this
   * runs.
   */
  void share(WorkerStep twin) {
    twins.add(twin);
  }

  /** The workers that send what this one computes. */
  List<WorkerStep> twins() {
    return twins;
  }

  boolean needsOneGradient() {
    return worker.needsOneGradient(work);
  }

  /** See {@link LogicalWorker#prepare}. Before this runs, and only for proposals of floats. */
  BatchGradient prepare(ComputeSlot bench) {
    return worker.prepare(step, work, parameters, bench, row());
  }

  /** Returns the row of its proposal, which consists of floats. Before this runs. */
  Row row() {
    if (prepared == null) {
      prepared = rows.take();
    }
    return prepared.handle();
  }

  /** Leaves the steered update in a device's row. The scratch array has length d. */
  void steerOnDevice(ComputeSlot bench, Supplier<float[]> scratch) {
    if (needsOneGradient()) {
      worker.steer(row(), scratch);
    } else {
      worker.computeOnDevice(step, work, parameters, bench, row(), scratch);
    }
  }

  /** See {@link LogicalWorker#finish}. Running this task then only answers. */
  void finishOnDevice(Supplier<float[]> scratch) {
    known = worker.finish(step, row(), scratch);
  }

  /** In place of running. */
  void cancel() {
    parameters.close();
  }

  int worker() {
    return worker.id();
  }

  LogicalWorker logicalWorker() {
    return worker;
  }

  Future<Optional<WorkerResult>> answer() {
    return answer;
  }

  /** Stops waiting; returns the answer if it has just arrived. */
  Optional<WorkerResult> giveUp() {
    answer.complete(Optional.empty());
    return answer.join();
  }

  /** Whether the worker may be given its next task. */
  boolean isFinished() {
    return finished;
  }

  /** Waits until the worker's state includes this step; the answer may come later. */
  void awaitComputed() {
    Uninterruptibles.awaitUninterruptibly(computed);
  }

  /** The same, but not beyond a time of {@link System#nanoTime}. */
  void awaitComputed(long deadline) {
    boolean unused =
        Uninterruptibles.awaitUninterruptibly(
            computed, deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void run() {
    attempt(this::compute);
  }

  /**
   * Runs a part of the task. Any failure, even lack of memory, is reported, since the server waits.
   */
  private void attempt(Runnable part) {
    try {
      part.run();
    } catch (Throwable e) {
      fail(e);
      twins.forEach(twin -> twin.fail(e));
    }
  }

  private void compute() {
    Payload row;
    WorkerOutcome outcome;
    try (parameters) {
      row = prepared == null ? rows.take() : prepared;
      outcome = known == null ? slots.compute(worker, step, work, parameters, row) : known;
    } finally {
      computed.countDown();
    }
    twins.forEach(twin -> twin.take(outcome, row));
    if (outcome.delay().isZero()) {
      answer(outcome, row);
    } else {
      later.schedule(
          () -> attempt(() -> answer(outcome, row)),
          outcome.delay().toNanos(),
          TimeUnit.NANOSECONDS);
    }
  }

  /** Answers with what another worker computed. */
  private void take(WorkerOutcome outcome, Payload computed) {
    Payload row = rows.take();
    row.copy(computed, 0, computed.dimension());
    parameters.close();
    this.computed.countDown();
    answer(outcome, row);
  }

  /** In one process, a protocol fault is reduced to its effect on the counters. */
  private void answer(WorkerOutcome outcome, Payload row) {
    Optional<ProtocolFault.Kind> breach = outcome.misbehaviour().map(ProtocolFault::kind);
    if (outcome.sent() && breach.filter(ProtocolFault.Kind::isMalformed).isPresent()) {
      tallies.malformed(worker.id());
    }
    if (outcome.sent() && breach.filter(ProtocolFault.Kind::isLate).isPresent()) {
      tallies.late(worker.id());
    }
    boolean arrives = outcome.sent() && breach.map(ProtocolFault.Kind::arrives).orElse(true);
    settle(
        arrives
            ? Optional.of(new WorkerResult(worker.id(), row, outcome.loss(), outcome.averages()))
            : Optional.empty(),
        row);
  }

  private void settle(Optional<WorkerResult> result, Payload row) {
    finish();
    boolean used = answer.complete(result);
    if (!used && result.isPresent()) {
      tallies.late(worker.id());
    }
    if (!used || result.isEmpty()) {
      rows.give(row);
    }
  }

  private void fail(Throwable failure) {
    finish();
    if (!answer.completeExceptionally(failure)) {
      LOG.warn("worker {} failed after its step was over: {}", worker.id(), failure.toString());
    }
  }

  /** Called before the answer is set, since the server may then start this worker's next task. */
  private void finish() {
    finished = true;
    half.answered();
  }
}
