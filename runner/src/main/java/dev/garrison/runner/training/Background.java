package dev.garrison.runner.training;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.core.Timeline;
import dev.garrison.core.files.UncheckedIo;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs jobs in order on one background thread. A failed job stops the run at its next step, when
 * the training loop calls {@link #check}. Called by the training loop.
 */
final class Background implements AutoCloseable {
  /** How long a job of {@link #submitSoon} waits for others. */
  private static final Duration GATHERING = Duration.ofMillis(50);

  private final String name;
  private final ScheduledThreadPoolExecutor thread;
  private final Queue<UncheckedIo.Action> gathered = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final Queue<Future<?>> pending = new ConcurrentLinkedQueue<>();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();

  Background(String name) {
    this.name = name;
    this.thread =
        new ScheduledThreadPoolExecutor(
            1, new ThreadFactoryBuilder().setNameFormat(name).setDaemon(true).build());
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Number of submitted jobs that have not finished. */
  int pending() {
    pending.removeIf(Future::isDone);
    return pending.size();
  }

  /** Waits until fewer than {@code most} jobs are pending. */
  void awaitFewer(int most) {
    while (pending() >= most) {
      Futures.getUnchecked(pending.remove());
    }
  }

  /**
   * Queues a job behind all others.
   *
   * @throws RuntimeException what an earlier job threw, if not reported yet; or an error
   */
  void submit(UncheckedIo.Action job) {
    check();
    pending.removeIf(Future::isDone);
    pending.add(thread.submit(() -> run(job)));
  }

  /**
   * Queues a short job without waking the thread for it alone, which would cost more than the job.
   * It runs before every later job, and does not count as pending.
   */
  void submitSoon(UncheckedIo.Action job) {
    check();
    gathered.add(job);
    if (!scheduled.getAndSet(true)) {
      Future<?> unused =
          thread.schedule(
              () -> {
                scheduled.set(false);
                runGathered();
              },
              GATHERING.toNanos(),
              TimeUnit.NANOSECONDS);
    }
  }

  /** Leaves those that come meanwhile: on a slow disk, they would keep all other jobs waiting. */
  private void runGathered() {
    for (int left = gathered.size(); left > 0; left--) {
      attempt(gathered.remove());
    }
  }

  /**
   * Waits until all jobs submitted so far are done, for at most {@code most}. Does not report
   * failed jobs. Any thread.
   */
  void settle(Duration most) {
    settle(() -> {}, most);
  }

  /** The same after one more job, whose failure is kept for {@link #check}. */
  void settle(UncheckedIo.Action job, Duration most) {
    try {
      Uninterruptibles.getUninterruptibly(thread.submit(() -> run(job)), most);
    } catch (RejectedExecutionException | TimeoutException e) {
      // The thread has ended or takes too long: stop waiting.
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  private void run(UncheckedIo.Action job) {
    runGathered();
    attempt(job);
  }

  private void attempt(UncheckedIo.Action job) {
    long start = System.nanoTime();
    try {
      UncheckedIo.run(job);
      Timeline.note(name, start);
    } catch (Throwable e) {
      // Errors too: a job that ran out of memory must not count as done.
      failure.compareAndSet(null, e);
    }
  }

  /**
   * Throws the failure of a job, once.
   *
   * @throws RuntimeException what the first failed job threw; or an error
   */
  void check() {
    Throwable failed = failure.getAndSet(null);
    if (failed != null) {
      Throwables.throwIfUnchecked(failed);
      throw new IllegalStateException(failed);
    }
  }

  /** Finishes the remaining jobs, ends the thread and throws the failure, if any. */
  @Override
  public void close() {
    thread.shutdown();
    Uninterruptibles.awaitTerminationUninterruptibly(thread);
    runGathered();
    check();
  }
}
