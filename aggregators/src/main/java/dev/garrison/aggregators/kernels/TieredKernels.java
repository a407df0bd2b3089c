package dev.garrison.aggregators.kernels;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Gives the first work of a process to the scalar kernels. A vector loop is many times slower than
 * a plain one until it is compiled, which takes longer than a short run. The bits are the same. Any
 * thread.
 */
final class TieredKernels {
  /** A prime, so that loops which take turns all get their share. */
  private static final int ONE_IN = 23;

  private final Kernels scalar = new ScalarKernels();
  private final Kernels chosen;
  private final long terms;
  private final AtomicLong left;
  private final AtomicLong calls = new AtomicLong();

  /**
   * @param terms so much work is done without the chosen kernels
   */
  TieredKernels(Kernels chosen, long terms) {
    this.chosen = chosen;
    this.terms = terms;
    this.left = new AtomicLong(terms);
  }

  /** The kernels for the next so many terms. */
  Kernels next(long terms) {
    return left.get() > 0 && left.addAndGet(-terms) >= 0 ? scalar : chosen;
  }

  /**
   * Like {@link #next}, but the chosen kernels get a few calls in the second half of the scalar
   * work. So they are compiled before they get all.
   */
  Kernels nextGradually(long more) {
    Kernels next = next(more);
    long rest = left.get();
    return rest > 0 && rest < terms / 2 && calls.incrementAndGet() % ONE_IN == 0 ? chosen : next;
  }
}
