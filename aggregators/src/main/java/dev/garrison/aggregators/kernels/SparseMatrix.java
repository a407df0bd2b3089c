package dev.garrison.aggregators.kernels;

import java.util.Arrays;

/**
 * The entries of a row-major matrix that are not zero. If the other factor is finite, its products
 * have the same bits as those of {@link Matrices}: they skip only zeros, and keep each sum's order.
 * Not thread-safe.
 */
public final class SparseMatrix {
  /** Narrower or fuller matrices are multiplied faster by the vectorized kernels. */
  private static final int MIN_WIDTH = 1024;

  private static final int MIN_ZEROS_PER_ENTRY = 16;

  /** The allowance for full rows at the top, in average rows. */
  private static final int SPARE_ROWS = 8;

  private final int rows;
  private final int width;
  private final float[] zeros;
  private final int[] starts;
  private int[] indices = {};
  private float[] values = {};
  private float[] dense = {};

  /** Prepares for matrices of one shape. */
  public SparseMatrix(int rows, int width) {
    this.rows = rows;
    this.width = width;
    zeros = new float[width];
    starts = new int[rows + 1];
  }

  /**
   * Takes a matrix, which must not change while it is used here.
   *
   * @return false if it is not sparse enough; the products must then not be called
   */
  public boolean load(float[] matrix) {
    if (width < MIN_WIDTH) {
      return false;
    }
    dense = matrix;
    int count = 0;
    for (int row = 0; row < rows; row++) {
      long limit = ((long) row + SPARE_ROWS) * width / MIN_ZEROS_PER_ENTRY;
      for (int k = nextEntry(row, 0); k >= 0; k = nextEntry(row, k + 1)) {
        if (count == limit) {
          return false;
        } else if (count == indices.length) {
          indices = Arrays.copyOf(indices, 2 * count + rows);
          values = Arrays.copyOf(values, indices.length);
        }
        indices[count] = k;
        values[count++] = matrix[row * width + k];
      }
      starts[row + 1] = count;
    }
    return true;
  }

  private int nextEntry(int row, int from) {
    int skipped = Arrays.mismatch(dense, row * width + from, (row + 1) * width, zeros, from, width);
    return skipped < 0 ? -1 : from + skipped;
  }

  /** Computes C ← this·Bᵀ, where B is columns × width. */
  public void timesTransposed(float[] b, float[] c, int columns) {
    float[] lanes = new float[MatrixKernels.LANES];
    int tail = width - width % MatrixKernels.LANES;
    for (int column = 0; column < columns; column++) {
      int offset = column * width;
      for (int row = 0; row < rows; row++) {
        Arrays.fill(lanes, 0);
        for (int entry = starts[row]; entry < starts[row + 1] && indices[entry] < tail; entry++) {
          lanes[indices[entry] % MatrixKernels.LANES] += values[entry] * b[offset + indices[entry]];
        }
        c[row * columns + column] =
            MatrixKernels.finish(lanes, 0, dense, row * width, b, offset, width);
      }
    }
  }

  /** Computes C ← Aᵀ·this, where A is rows × columns. */
  public void leftTimesTransposed(float[] a, float[] c, int columns) {
    for (int column = 0; column < columns; column++) {
      int offset = column * width;
      System.arraycopy(zeros, 0, c, offset, width);
      for (int row = 0; row < rows; row++) {
        float factor = a[row * columns + column];
        for (int entry = starts[row]; entry < starts[row + 1]; entry++) {
          c[offset + indices[entry]] += factor * values[entry];
        }
      }
    }
  }
}
