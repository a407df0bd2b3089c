package dev.garrison.cluster.remote;

import com.google.common.primitives.UnsignedLongs;
import java.util.Optional;

/** Times a worker's latest request, from when it was sent until its answer. Thread-safe. */
final class ResponseTimer {
  /** The nanoseconds of a response, in two parts that are not negative. */
  record Split(long computing, long moving) {
    /**
     * Believes a node's claim only as far as it fits into the time that the server measured.
     *
     * @param claimed unsigned
     */
    static Split of(long measured, long claimed) {
      long computing = UnsignedLongs.min(claimed, measured);
      return new Split(computing, measured - computing);
    }
  }

  private long askedAt;
  private long answeredAt;
  private long claimed;
  private boolean running;

  synchronized void start() {
    askedAt = System.nanoTime();
    claimed = 0;
    running = true;
  }

  /** Notes how long the node says that it computed. Ignored after the answer. */
  synchronized void claim(long nanos) {
    if (running) {
      claimed = nanos;
    }
  }

  synchronized void stop() {
    answeredAt = System.nanoTime();
    running = false;
  }

  /** Returns the nanoseconds until the answer, or until now if there was none. */
  synchronized long elapsed() {
    return (running ? System.nanoTime() : answeredAt) - askedAt;
  }

  /** Returns where the time went, or nothing if there was no answer. */
  synchronized Optional<Split> split() {
    return running ? Optional.empty() : Optional.of(Split.of(elapsed(), claimed));
  }
}
