package dev.garrison.runner.trainers.peers;

import java.util.stream.LongStream;

/**
 * Decides how far a node that has fallen behind may skip. It believes a round only if an honest
 * neighbour must have reached it: more neighbours claim it than may lie, or all of them do.
 *
 * @param liars number of neighbours that may lie; one is always allowed for
 * @param last the run's last round, from 0
 */
record Rejoining(int liars, long last) {
  /** Rounds by which two models may differ and still count as equally old. */
  static final int NEAR = Absences.LIMIT;

  /**
   * The round to make next.
   *
   * @param own the one that is due
   * @param claims the round of each neighbour; negative if it is unknown
   */
  long round(long own, LongStream claims) {
    long[] sorted = claims.sorted().toArray();
    if (sorted.length == 0) {
      return own;
    }
    long confirmed = sorted[Math.max(0, sorted.length - 1 - Math.max(1, liars))];
    return Math.max(own, Math.min(last, confirmed));
  }
}
