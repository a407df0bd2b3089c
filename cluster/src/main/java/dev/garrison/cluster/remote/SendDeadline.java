package dev.garrison.cluster.remote;

import java.time.Duration;

/**
 * Notices that a node has taken nothing for a minute, while something waits for it. It counts
 * checks, so a pause of this process is not blamed on the node. One thread at a time.
 */
final class SendDeadline {
  /** The time between two checks. */
  static final Duration INTERVAL = Duration.ofSeconds(5);

  private static final long CHECKS = Duration.ofMinutes(1).dividedBy(INTERVAL);

  private long sentBefore;
  private int stalledChecks;

  /**
   * Makes a check.
   *
   * @param isWaiting whether something waits for room in the connection
   * @param sent all bytes that the node's connections have taken
   */
  boolean isOver(boolean isWaiting, long sent) {
    stalledChecks = isWaiting && sent == sentBefore ? stalledChecks + 1 : 0;
    sentBefore = sent;
    return stalledChecks >= CHECKS;
  }
}
