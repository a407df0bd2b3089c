package dev.garrison.aggregators;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * The declared size of the problem.
 *
 * @param n number of rows in a full step, at least 1. With client sampling it is the sample's size,
 *     and {@link WorkerIds} has the range of the ids
 * @param f how many of them may be Byzantine, at least 0
 */
public record Cohort(int n, int f) {
  /** Checks the ranges. */
  public Cohort {
    checkArgument(n >= 1 && f >= 0, "needs n >= 1 and f >= 0, got n=%s, f=%s", n, f);
    checkArgument(f <= n, "needs f <= n, got n=%s, f=%s", n, f);
  }

  /** The cohort of some of these rows, or of groups of them. All f may be among them. */
  public Cohort reducedTo(int rows) {
    return new Cohort(rows, Math.min(rows, f));
  }
}
