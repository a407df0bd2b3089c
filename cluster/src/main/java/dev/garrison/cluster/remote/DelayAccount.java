package dev.garrison.cluster.remote;

import java.time.Duration;

/**
 * Decides when checkpoints skip a node, so that f nodes together hold them up for at most a
 * twentieth of the run's time. Times are {@link System#nanoTime}. Not thread-safe.
 */
final class DelayAccount {
  private static final int SHARE = 20;

  /** A delay that has no consequence, since an honest node can be busy for a moment. */
  private static final long CREDIT = Duration.ofSeconds(5).toNanos();

  /** The time that makes up for each unit of delay. */
  private final long weight;

  /** When all delays so far are made up for. */
  private long settledAt;

  private boolean hasFailed;
  private boolean skipsNext;

  /** Opens the account of one node, in a run where up to so many workers lie. */
  DelayAccount(long now, int byzantine) {
    this.settledAt = now;
    this.weight = (long) SHARE * Math.max(1, byzantine);
  }

  /** Notes by how much the node held up a checkpoint, and whether its state arrived. */
  void charge(long now, long delay, boolean hasDelivered) {
    settledAt = now + Math.max(0, settledAt - now) + weight * delay;
    hasFailed = !hasDelivered;
    skipsNext = hasFailed;
  }

  /**
   * Whether the checkpoint that begins leaves the node out.
   *
   * @param isLast whether the run ends with it; it then waits for a node that is merely slow
   */
  boolean skips(long now, boolean isLast) {
    boolean isInDebt = settledAt - now > weight * CREDIT;
    boolean skips = isLast ? isInDebt && hasFailed : isInDebt || skipsNext;
    skipsNext = false;
    return skips;
  }
}
