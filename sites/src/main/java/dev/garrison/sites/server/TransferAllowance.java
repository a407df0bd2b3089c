package dev.garrison.sites.server;

import dev.garrison.cluster.wire.SlowLink;
import dev.garrison.sites.federation.SiteMethods;

/**
 * The time that a request's bytes add to a site's deadline. It grows only while they move, by what
 * they would take on a {@link SlowLink}. One thread.
 */
final class TransferAllowance {
  /**
   * Models that may travel before an answer: a step, its proposal, state, and the request's own.
   */
  private static final int MODELS = 4;

  /** Bytes that count as moved but may still be on their way. */
  private static final long BUFFERED = (long) SiteMethods.WINDOW + SiteCall.AHEAD;

  private final long mostAhead;
  private final long mostBytes;
  private long counted;
  private long nanos;

  /** Starts when the connection has moved so many bytes. */
  TransferAllowance(long modelBytes, long moved) {
    counted = moved;
    mostBytes = moved + (MODELS * modelBytes);
    mostAhead = SlowLink.time(Math.min(BUFFERED, 2 * modelBytes)).toNanos();
    nanos = mostAhead;
  }

  /**
   * The nanoseconds since the start that bytes do not explain. A fast start earns no long pause.
   */
  long unexplained(long elapsed, long moved) {
    long bytes = Math.min(mostBytes, moved);
    nanos =
        Math.min(
            elapsed + mostAhead,
            nanos + SlowLink.time(bytes).minus(SlowLink.time(counted)).toNanos());
    counted = bytes;
    return elapsed - nanos;
  }
}
