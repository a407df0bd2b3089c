package dev.garrison.cluster.node;

import dev.garrison.cluster.ComputeSlots;
import dev.garrison.cluster.LocalWork;
import dev.garrison.cluster.LogicalWorker;
import dev.garrison.cluster.WorkerOutcome;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.PieceSource;
import dev.garrison.cluster.wire.RunningAverages;
import dev.garrison.cluster.wire.proto.Answered;
import dev.garrison.cluster.wire.proto.Averages;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.Reason;
import dev.garrison.core.Stateful;
import dev.garrison.experiments.Parameters;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * One logical worker on a node. It computes one step at a time and keeps its last proposal. If the
 * same step is requested again, it sends that proposal again: computing twice would change its
 * momentum. While the server aggregates, it reads its next batch.
 */
final class HostedWorker implements Stateful, AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();

  /** Floats of a batch that is always read ahead. A larger one must not be larger than a row. */
  private static final int SMALL_BATCH = 1 << 18;

  private final LogicalWorker worker;
  private final Codec codec;
  private final int dimension;
  private final Outbox<ToServer> outbox;
  private final ExecutorService threads;
  private final ComputeSlots slots;
  private final ScheduledExecutorService later;
  private final Optional<DatagramSendQueue> datagrams;
  private final FaultInjector misconduct;

  /**
   * Set from the request until the proposal has been sent; the thread that sets it owns the row.
   */
  private final AtomicBoolean busy = new AtomicBoolean();

  private volatile boolean closed;
  private long askedAt;
  private Payload row;
  private WorkerOutcome last;

  /** The step of the row; -1 for none, or if it is to be computed again. */
  private long lastStep = -1;

  /** How far from its own the batch of the row was, see {@link LocalWork}. */
  private int lastShift;

  /**
   * @param codec of the proposals
   * @param outbox sends the answers
   * @param threads compute the steps; no more than there are compute slots
   * @param later schedules delayed answers
   * @param datagrams sends the proposals of the workers that it serves
   */
  HostedWorker(
      LogicalWorker worker,
      Codec codec,
      int dimension,
      Outbox<ToServer> outbox,
      ExecutorService threads,
      ComputeSlots slots,
      ScheduledExecutorService later,
      Optional<DatagramSendQueue> datagrams) {
    this.worker = worker;
    this.codec = codec;
    this.dimension = dimension;
    this.outbox = outbox;
    this.threads = threads;
    this.slots = slots;
    this.later = later;
    this.datagrams = datagrams.filter(desk -> desk.serves(worker.id()));
    this.misconduct = new FaultInjector(worker.id(), codec, this::sendRow, outbox, later);
  }

  /**
   * Computes a step and answers it. A worker that is busy with an earlier step answers at once,
   * without a proposal.
   *
   * @param work what to compute
   * @param parameters closed by this object
   */
  void ask(long step, LocalWork work, Parameters parameters) {
    if (closed || !busy.compareAndSet(false, true)) {
      parameters.close();
      answer(untimed(step));
      return;
    }
    askedAt = System.nanoTime();
    try {
      threads.execute(() -> attempt(step, () -> work(step, work, parameters)));
    } catch (RuntimeException | Error e) {
      parameters.close();
      fail(step, e);
    }
  }

  /**
   * Runs a part of a step. Any failure, even lack of memory, is answered, since the server waits.
   */
  private void attempt(long step, Runnable part) {
    try {
      part.run();
    } catch (Throwable e) {
      fail(step, e);
    }
  }

  private void fail(long step, Throwable failure) {
    busy.set(false);
    answer(untimed(step).setProblem(Reason.of(failure)));
    LOG.error("worker {} failed at step {}", worker.id(), step, failure);
  }

  private void work(long step, LocalWork work, Parameters parameters) {
    try (parameters) {
      if ((step != lastStep || work.shift() != lastShift) && !closed) {
        compute(step, work, parameters);
      }
    }
    if (closed) {
      busy.set(false);
      return;
    }
    Duration delay = last.delay();
    if (delay.isZero()) {
      send(step);
    } else {
      later.schedule(() -> attempt(step, () -> send(step)), delay.toNanos(), TimeUnit.NANOSECONDS);
    }
    try {
      // Behind the other workers' gradients: the node then has nothing to do until the next step
      threads.execute(this::readAhead);
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      LOG.debug("worker {} does not read ahead after step {}", worker.id(), step, e);
    }
  }

  private synchronized void readAhead() {
    if (!closed) {
      // A sign takes two bits of a row, where a float takes 32
      int floats = codec.packsSigns() ? dimension / 16 : codec.length(dimension);
      worker.readAhead(Math.max(SMALL_BATCH, floats));
    }
  }

  private synchronized void compute(long step, LocalWork work, Parameters parameters) {
    if (row == null) {
      row = codec.payload(codec.length(dimension));
    }
    lastStep = -1;
    last = slots.compute(worker, step, work, parameters, row);
    // A private site answers each request with new noise
    lastStep = worker.isSeeded() ? step : -1;
    lastShift = work.shift();
  }

  private void send(long step) {
    if (!last.sent()) {
      Answered.Builder silence = timed(step);
      busy.set(false);
      answer(silence);
    } else if (last.misbehaviour().isPresent()) {
      misconduct.act(last.misbehaviour().get(), step, row, last.loss(), () -> busy.set(false));
    } else {
      sendRow(step, row, last.loss(), () -> busy.set(false));
    }
  }

  /**
   * Runs {@code done} before it sends the answer, since the server may reply with the next request.
   */
  private void sendRow(long step, Payload values, float loss, Runnable done) {
    Answered.Builder answered = timed(step).setSent(true).setLoss(loss);
    if (datagrams.isPresent()) {
      datagrams
          .get()
          .send(
              worker.id(),
              step,
              values,
              () -> {
                done.run();
                answer(answered);
              });
    } else {
      // The worker may be at its next step already, whose proposal must not come between the two
      outbox.together(() -> {
        outbox.send(
            PieceHeader.proposal(worker.id()),
            step,
            PieceSource.of(codec, values),
            values.dimension(),
            done);
        answer(answered);
      });
    }
  }

  /** Starts an answer, which has no proposal so far. */
  private Answered.Builder untimed(long step) {
    return Answered.newBuilder().setWorker(worker.id()).setStep(step);
  }

  /** Starts an answer with the time since the request. The worker must still be busy. */
  private Answered.Builder timed(long step) {
    return untimed(step).setComputeNanos(System.nanoTime() - askedAt);
  }

  private void answer(Answered.Builder answered) {
    if (answered.getSent()) {
      RunningAverages.messages(last.averages())
          .forEach(values ->
              outbox.send(
                  ToServer.newBuilder()
                      .setAverages(
                          Averages.newBuilder()
                              .setWorker(worker.id())
                              .setStep(answered.getStep())
                              .setValues(values))
                      .build()));
    }
    outbox.send(ToServer.newBuilder().setAnswered(answered).build());
  }

  /** Returns the worker's state, after any running computation. */
  @Override
  public synchronized Map<String, float[]> state() {
    return worker.state();
  }

  @Override
  public synchronized void restore(Map<String, float[]> state) {
    worker.restore(state);
    lastStep = -1;
  }

  /** Stops computing and sending; does not wait for a running computation, which is finished. */
  @Override
  public void close() {
    closed = true;
    misconduct.close();
  }
}
