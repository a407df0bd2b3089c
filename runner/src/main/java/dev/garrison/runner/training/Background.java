package dev.garrison.runner.training;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.core.Timeline;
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
import java.util.concurrent.atomic.AtomicInteger;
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
  private final Queue<Runnable> gathered = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final AtomicInteger pending = new AtomicInteger();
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
    return pending.get();
  }

  /** Waits until fewer than {@code most} jobs are pending. */
  void awaitFewer(int most) {
    synchronized (pending) {
      boolean interrupted = false;
      while (pending.get() >= most) {
        try {
          pending.wait();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Queues a job behind all others.
   *
   * @throws RuntimeException what an earlier job threw, if not reported yet; or an error
   */
  void submit(Runnable job) {
    check();
    pending.incrementAndGet();
    boolean accepted = false;
    try {
      thread.execute(() -> run(job));
      accepted = true;
    } finally {
      // Without memory for the thread, the job never runs: do not count it as pending.
      if (!accepted) {
        done();
      }
    }
  }

  /**
   * Queues a short job without waking the thread for it alone, which would cost more than the job.
   * It runs before every later job, and does not count as pending.
   */
  void submitSoon(Runnable job) {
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
  void settle(Runnable job, Duration most) {
    try {
      Future<?> after =
          thread.submit(
              () -> {
                runGathered();
                attempt(job);
              });
      Uninterruptibles.getUninterruptibly(after, most);
    } catch (RejectedExecutionException | TimeoutException e) {
      // The thread has ended or takes too long: stop waiting.
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  private void run(Runnable job) {
    try {
      runGathered();
      attempt(job);
    } finally {
      done();
    }
  }

  private void attempt(Runnable job) {
    long start = System.nanoTime();
    try {
      job.run();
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

  private void done() {
    synchronized (pending) {
      pending.decrementAndGet();
      pending.notifyAll();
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
