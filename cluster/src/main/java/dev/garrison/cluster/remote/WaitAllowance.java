package dev.garrison.cluster.remote;

/**
 * Decides whether steps wait for a worker that owns its data. The time for which they have waited
 * in vain adds up over steps and connections, so hanging up just before the limit gains nothing.
 * Only a proposal in time restores the allowance. Times are in nanoseconds. Not thread-safe.
 */
final class WaitAllowance {
  private long limit = Long.MAX_VALUE;
  private long used;
  private boolean hasOverrun;

  boolean hasOverrun() {
    return hasOverrun;
  }

  void limitTo(long nanos) {
    limit = nanos;
  }

  void exhaust() {
    hasOverrun = true;
  }

  /** Adds a wait without a proposal. Returns true if this one exhausts the allowance. */
  boolean charge(long waited) {
    used += waited;
    boolean exhausts = !hasOverrun && used >= limit;
    hasOverrun |= exhausts;
    return exhausts;
  }

  /** Notes a proposal that came so long after its request, even if its step is over. */
  void proposed(long responseTime) {
    if (!hasOverrun || responseTime < limit) {
      restore();
    }
  }

  void restore() {
    used = 0;
    hasOverrun = false;
  }
}
