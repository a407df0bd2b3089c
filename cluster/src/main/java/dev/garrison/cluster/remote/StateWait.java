package dev.garrison.cluster.remote;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * How long one checkpoint waits for the workers' state. It waits while bytes arrive. Once at most f
 * workers are missing, all of them may be liars that trickle, so they get only twice the time that
 * the others took, and a minute. Times are {@link System#nanoTime}. Not thread-safe.
 */
final class StateWait {
  private static final long GRACE = Duration.ofMinutes(1).toNanos();

  private final long start;
  private final int byzantine;
  private final ProgressDeadline progress;
  private int delivered;
  private long lastDelivery;

  /** Twice the time in which all but f workers delivered; empty until they have. */
  private OptionalLong fairTime = OptionalLong.empty();

  /** Starts the wait in a run where up to so many workers lie. */
  StateWait(long now, int byzantine) {
    this(now, byzantine, ProgressDeadline.PAUSE);
  }

  /** The same with another longest pause, in nanoseconds. */
  StateWait(long now, int byzantine, long pause) {
    this.start = now;
    this.lastDelivery = now;
    this.byzantine = byzantine;
    this.progress = new ProgressDeadline(now, pause);
  }

  /** Notes that the whole state of so many workers has arrived. */
  void delivered(long now, int workers) {
    delivered += workers;
    lastDelivery = now;
  }

  /** From here on, nothing earns more time. */
  void freeze() {
    progress.freeze();
  }

  /**
   * Whether to stop waiting.
   *
   * @param missing workers that are still awaited, or were skipped for their delays
   * @param bytes all that have moved so far for this checkpoint
   * @param excused whether an awaited site is busy with an evaluation
   */
  boolean isOver(long now, int missing, long bytes, boolean excused) {
    if (fairTime.isEmpty() && missing <= byzantine && delivered > byzantine) {
      fairTime = OptionalLong.of(2 * (now - start));
    }
    return progress.isOver(now, bytes, excused)
        || (fairTime.isPresent() && now - start > fairTime.getAsLong() + GRACE);
  }

  /** Returns how long a node held up the finished wait, given when its own transfer ended. */
  long delayBy(long end) {
    long needed = Math.min(lastDelivery - start, fairTime.orElse(Long.MAX_VALUE));
    return Math.max(0, end - start - needed);
  }
}
