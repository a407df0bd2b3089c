package dev.garrison.aggregators.kernels;

/**
 * Squared distances of n rows of length d to one centre, and which rows are finite, in one pass.
 *
 * <p>Formula: ‖x_i − z‖², float within segments of {@value Segments#LENGTH} columns, double beyond,
 * in the order of the columns; all in double where float overflows. The centre is a vector or made
 * block by block from the rows, and then never whole. A row that is not finite is NaN away.
 *
 * <p>Rows are not modified. Any thread; a call is parallel over blocks of columns. Cost: 3·n·d
 * operations, one reading of n·d floats.
 */
public final class CentreDistances {
  private static final ThreadLocal<float[]> CENTRE =
      ThreadLocal.withInitial(() -> new float[ColumnBlocks.COLUMNS]);

  private CentreDistances() {}

  /** Returns ‖x_i − z‖² of each row. The centre is as long as they are, and finite. */
  public static double[] squared(float[][] rows, float[] centre) {
    return BlockSums.ofSquares(rows, (row, from, to) -> inBlock(row, from, to, centre, from));
  }

  /**
   * The same for the centre that the sorter makes of the rows. If a row is not finite, the others'
   * distances mean nothing.
   */
  public static double[] squared(float[][] rows, ColumnSorter sorter) {
    return BlockSums.ofSquares(
        rows,
        (from, to, block) -> sorter.combine(rows, 0, from, to - from, CENTRE.get(), 0),
        (row, from, to) -> inBlock(row, from, to, CENTRE.get(), 0));
  }

  /**
   * Writes {@link WeightedSums#sum} of the rows to {@code centre}, and returns the squared
   * distances to it. The rows are read from memory once for both.
   *
   * @param weights such that the sum is finite
   */
  public static double[] squaredToSum(double[] weights, float[][] rows, float[] centre) {
    ColumnBlocks.Body sum = WeightedSums.byBlock(weights, rows, centre);
    return BlockSums.ofSquares(rows, sum, (row, from, to) -> inBlock(row, from, to, centre, from));
  }

  private static double inBlock(float[] row, int from, int to, float[] centre, int at) {
    float[] scratch = Segments.scratch();
    double sum = 0;
    for (int start = from, length; start < to; start += length) {
      length = Segments.length(start, to);
      int centreAt = at + start - from;
      float part = Segments.squaredDistance(row, start, centre, centreAt, length, scratch);
      sum += Float.isFinite(part) ? part : inDouble(row, start, centre, centreAt, length);
    }
    return sum;
  }

  private static double inDouble(float[] row, int from, float[] centre, int at, int length) {
    double sum = 0;
    for (int k = 0; k < length; k++) {
      double difference = (double) row[from + k] - centre[at + k];
      sum += difference * difference;
    }
    return sum;
  }
}
