package dev.garrison.cluster;

/**
 * Splits the time for which a server waited for its nodes' proposals. All times are in nanoseconds.
 *
 * @param computing the part in which the median node computed
 * @param moving the part in which parameters and proposals were encrypted, sent and received
 * @param stragglers the rest, in which the server waited for nodes that were slower than most
 */
public record WaitTimes(long computing, long moving, long stragglers) {
  /** No time at all. */
  public static final WaitTimes NONE = new WaitTimes(0, 0, 0);

  /** Adds the times of further steps. */
  public WaitTimes plus(WaitTimes other) {
    return new WaitTimes(
        computing + other.computing, moving + other.moving, stragglers + other.stragglers);
  }

  /** Returns the times since an earlier sum. */
  public WaitTimes minus(WaitTimes earlier) {
    return new WaitTimes(
        computing - earlier.computing, moving - earlier.moving, stragglers - earlier.stragglers);
  }
}
