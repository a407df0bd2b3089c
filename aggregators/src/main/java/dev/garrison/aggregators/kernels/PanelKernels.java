package dev.garrison.aggregators.kernels;

/** A loop that keeps many vectors of sums in registers. Stateless, any thread. */
interface PanelKernels {
  /** Rows of a panel. */
  int ROWS = 4;

  /**
   * Computes the inner products of four rows with four rows, as {@link Kernels#products} does. All
   * values must be floats. Their products are exact in double, so a fused multiply-add changes no
   * bit.
   *
   * @param first number of the first of four rows
   * @param second the same for the other four
   * @param scratch gets {@link Kernels#WIDE_LANES} sums for each of the 16 pairs, to be folded
   */
  void products(double[][] rows, int first, int second, int length, double[] scratch);
}
