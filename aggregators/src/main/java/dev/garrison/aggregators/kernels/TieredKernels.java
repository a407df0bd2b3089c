package dev.garrison.aggregators.kernels;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Gives the first work of a process to the scalar kernels. A vector loop is many times slower than
 * a plain one until it is compiled, which takes longer than a short run. The bits are the same. Any
 * thread.
 */
final class TieredKernels {
  private final Kernels scalar = new ScalarKernels();
  private final Kernels chosen;
  private final AtomicLong left;

  /**
   * @param terms so much work is done without the chosen kernels
   */
  TieredKernels(Kernels chosen, long terms) {
    this.chosen = chosen;
    this.left = new AtomicLong(terms);
  }

  /** The kernels for the next so many terms. */
  Kernels next(long terms) {
    return left.get() > 0 && left.addAndGet(-terms) >= 0 ? scalar : chosen;
  }
}
