package dev.garrison.aggregators.kernels;

import java.util.Optional;

/**
 * Loops that keep many vectors of sums in registers: distances and inner products of four rows with
 * four rows, and the sums of four groups. They give the bits of the loops that take one at a time.
 * A panel holds one segment of {@link #ROWS} rows, in the order in which the loop reads them.
 * Stateless, any thread.
 */
interface PanelKernels {
  /** Rows of a panel. */
  int ROWS = 4;

  /** Elements of a panel. */
  int SIZE = ROWS * Segments.LENGTH;

  /** Length of the array that distances are summed in. */
  int SCRATCH = ROWS * ROWS * Kernels.LANES;

  /** With fewer rows, the copies and the pairs that are measured twice cost more than they save. */
  int MINIMUM_ROWS = 40;

  /** This machine's loops for copies of n rows; empty if it has none, or the rows are too few. */
  static Optional<PanelKernels> forRows(int n) {
    return n < MINIMUM_ROWS ? Optional.empty() : Vectors.kernels().tiles().panels();
  }

  /** Columns that {@link #addMembers} adds at a time. */
  int columns();

  /** From this many groups on, {@link #addMembers} is faster than a {@link SumPlan}. */
  int minimumGroups();

  /**
   * Copies a segment of a row into a panel.
   *
   * @param length a multiple of {@link Kernels#LANES}
   * @param slot the row's number in the panel
   */
  void pack(float[] row, int from, int length, float[] panel, int slot);

  /** Measures two panels; {@link #distance} reads the results. */
  void squaredDistances(float[] a, float[] b, int length, float[] scratch);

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

  /** Copies {@link #columns} columns of a row into each tile, as its row {@code slot}. */
  void spread(float[] row, int from, float[][] tiles, int slot);

  /**
   * Adds the rows of a tile to {@link #ROWS} sums, each row times 1 or 0. Those products are exact,
   * so a fused multiply-add rounds as an addition does. But a sum of −0 may become +0.
   *
   * @param tile rows of {@link #columns} elements; a non-finite one makes all four sums non-finite
   * @param members for each row, its factor in each sum
   * @param sums elements from {@code at} on are added to
   */
  void addMembers(float[] tile, float[] members, float[][] sums, int at);

  /** Whether an element is −0; the length is a multiple of {@link Kernels#LANES}. */
  boolean hasNegativeZero(float[] row, int from, int length);

  /** The squared distance of row i of the first panel to row j of the second. */
  static float distance(float[] scratch, int i, int j) {
    return scratch[(i * ROWS + j) * Kernels.LANES];
  }

  /**
   * Whether an element other than 0 is below 2⁻¹⁰⁰ in size. Sums of other values are never
   * subnormal. Length as above.
   */
  boolean hasTiny(float[] row, int from, int length);
}
