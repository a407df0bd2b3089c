package dev.garrison.cluster.remote;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.MedianResponseTime;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Counts the workers that still have to answer a step, and the proposals received. Any thread; only
 * one waits.
 */
final class PendingAnswers {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition change = lock.newCondition();
  private MedianResponseTime half = new MedianResponseTime(0);
  private int waiting;
  private int proposals;
  private boolean poked;
  private final boolean eager;

  PendingAnswers() {
    this(false);
  }

  /**
   * @param eager whether every answer is a {@link #poke}
   */
  PendingAnswers(boolean eager) {
    this.eager = eager;
  }

  /**
   * Starts a new step.
   *
   * @param time notified of each answer
   */
  void begin(MedianResponseTime time) {
    lock.lock();
    half = time;
    waiting = 0;
    proposals = 0;
    lock.unlock();
  }

  /** Adds a worker to wait for. */
  void asked() {
    lock.lock();
    waiting++;
    lock.unlock();
  }

  /**
   * A worker has finished the step, with or without a proposal. If awaited, it is then {@link
   * #lost}.
   */
  void settled(boolean proposal) {
    lock.lock();
    proposals += proposal ? 1 : 0;
    half.answered();
    if (eager) {
      poked = true;
      change.signalAll();
    }
    lock.unlock();
  }

  /** Stops waiting for one worker. */
  void lost() {
    lock.lock();
    waiting--;
    if (waiting == 0) {
      change.signalAll();
    }
    lock.unlock();
  }

  /** Wakes the thread that waits in {@link #awaitPoke}, or that calls it next. */
  void poke() {
    lock.lock();
    poked = true;
    change.signalAll();
    lock.unlock();
  }

  int proposals() {
    lock.lock();
    try {
      return proposals;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits until no answer is pending, at most for the given time.
   *
   * @return whether no answer is pending
   */
  boolean awaitAll(Duration time) {
    lock.lock();
    try {
      long deadline = System.nanoTime() + time.toNanos();
      while (waiting > 0 && pause(deadline)) {}
      return waiting == 0;
    } finally {
      lock.unlock();
    }
  }

  /** Waits for a {@link #poke} that no earlier call has seen, at most for the given time. */
  void awaitPoke(Duration time) {
    lock.lock();
    try {
      long deadline = System.nanoTime() + time.toNanos();
      while (!poked && pause(deadline)) {}
      poked = false;
    } finally {
      lock.unlock();
    }
  }

  /** Waits for a signal; returns false when the time is over. */
  private boolean pause(long deadline) {
    long left = deadline - System.nanoTime();
    return left > 0
        && Uninterruptibles.awaitUninterruptibly(change, left, TimeUnit.NANOSECONDS)
        && deadline - System.nanoTime() > 0;
  }
}
