package dev.garrison.aggregators.kernels;

/**
 * The sums of {@link FusedSums}, for three rows with three rows. A panel holds one segment of three
 * rows, in the order in which the loops read them. Stateless, any thread.
 */
interface DistanceKernels {
  /** Rows of a panel. Their nine sums and four operands fit into 16 registers. */
  int ROWS = 3;

  /**
   * Copies a segment of a row into a panel.
   *
   * @param length a multiple of {@link Kernels#LANES}
   * @param slot the row's number in the panel
   */
  void pack(float[] row, int from, int length, float[] panel, int slot);

  /**
   * Combines one panel with the panels [first, end).
   *
   * @param direct whether to sum squared differences, and not products
   * @param sums for each panel, gets {@link FusedSums#LANES} sums of each pair of rows, row of a by
   *     row of a
   */
  void sum(
      boolean direct, float[] a, float[][] panels, int first, int end, int length, float[][] sums);
}
