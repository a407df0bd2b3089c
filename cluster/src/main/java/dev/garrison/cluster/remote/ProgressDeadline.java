package dev.garrison.cluster.remote;

import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.cluster.wire.SlowLink;
import java.time.Duration;

/** A deadline that moves on while bytes arrive at the rate of a {@link SlowLink}. One thread. */
final class ProgressDeadline {
  /** The longest pause. Bytes count only when their frame is whole. */
  static final long PAUSE =
      Duration.ofSeconds(10).plus(SlowLink.time(FrameMarshaller.LONGEST)).toNanos();

  private final long pause;
  private long end;
  private long counted;
  private boolean frozen;

  /** Starts at a time of {@link System#nanoTime}. */
  ProgressDeadline(long now) {
    this(now, PAUSE);
  }

  /** The same with another longest pause, in nanoseconds. */
  ProgressDeadline(long now, long pause) {
    this.pause = pause;
    end = now + pause;
  }

  /** Keeps the deadline where it is, at most one pause away. */
  void freeze() {
    frozen = true;
  }

  /**
   * Whether the sender has fallen behind. A fast start earns it no longer pause.
   *
   * @param bytes all that have arrived
   * @param excused whether it is busy with something else that it was asked for
   */
  boolean isOver(long now, long bytes, boolean excused) {
    if (!frozen) {
      long left = end - now + SlowLink.time(bytes).minus(SlowLink.time(counted)).toNanos();
      counted = bytes;
      end = now + (excused ? pause : Math.min(pause, left));
    }
    return end - now < 0;
  }
}
