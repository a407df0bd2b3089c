package dev.garrison.cluster;

/**
 * What a worker computes between receiving the parameters and sending its proposal.
 *
 * @param steps K, the number of local SGD steps; the proposal is then the difference θ − θ_K, which
 *     points in the same direction as a gradient. 0 for one gradient at the received parameters
 * @param rate learning rate of the local steps; 0 if there are none
 * @param shift 0 for the worker's own batch; s for an audit, in which worker w computes that of
 *     worker w + s modulo n
 * @param momentum β of the local steps, in [0, 1); only workers in this process get it
 */
public record LocalWork(int steps, float rate, int shift, float momentum) {
  /** One gradient. */
  public static final LocalWork GRADIENT = new LocalWork(0, 0, 0, 0);

  /** The same work as an audit. */
  public LocalWork shifted(int by) {
    return new LocalWork(steps, rate, by, momentum);
  }

  /** Whether workers compute the batches of others. */
  public boolean isAudit() {
    return shift > 0;
  }

  /** Checks the ranges. */
  public LocalWork {
    if (steps < 0 || shift < 0 || !(rate >= 0 && rate < Float.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException(
          "expected steps, shift and a finite rate of at least 0, got %d, %d and %s"
              .formatted(steps, shift, rate));
    }
    if (!(momentum >= 0 && momentum < 1)) {
      throw new IllegalArgumentException("momentum: expected a number in [0, 1), got " + momentum);
    }
  }
}
