package dev.garrison.cluster.link;

import io.grpc.Status;
import io.grpc.StatusException;

/**
 * Decides when to ping, and when the other end is lost. Any bytes are a sign of life, so a slow
 * link does not look dead in the middle of a frame. Times are {@link System#nanoTime}. Not
 * thread-safe.
 */
final class Liveness {
  /** Pings that are tolerated beyond twice their proper number. */
  private static final int SPARE_PINGS = 16;

  private final Timing timing;
  private final long start;
  private long lastHeard;
  private long nextPing;
  private long pings;

  Liveness(Timing timing, long now) {
    this.timing = timing;
    this.start = now;
    this.lastHeard = now;
    this.nextPing = now + timing.ping().toNanos();
  }

  void heard(long now) {
    lastHeard = now;
  }

  /** Notes that nothing had arrived at a time; throws if that has lasted too long. */
  void silent(long now) throws StatusException {
    if (now - lastHeard >= timing.silence().toNanos()) {
      throw Status.UNAVAILABLE
          .withDescription("no sign of life for " + timing.silence().toSeconds() + " s")
          .asException();
    }
  }

  /**
   * Counts a received ping; throws at a flood. The count is over the whole connection, since pings
   * pile up while this end does not read.
   */
  void pinged(long now) throws StatusException {
    pings++;
    if (pings > SPARE_PINGS + 2 * (now - start) / timing.ping().toNanos()) {
      throw Status.RESOURCE_EXHAUSTED.withDescription("too many pings").asException();
    }
  }

  /** Returns true once in each interval of pings. */
  boolean isPingDue(long now) {
    if (now - nextPing < 0) {
      return false;
    }
    nextPing = now + timing.ping().toNanos();
    return true;
  }

  /**
   * Returns the time of the next ping, or that at which silence becomes too long if it is sooner.
   */
  long nextCheck() {
    long lost = lastHeard + timing.silence().toNanos();
    return lost - nextPing < 0 ? lost : nextPing;
  }
}
