package dev.garrison.compare.triggers;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.Matrices;
import java.util.List;

/**
 * A matrix in blocks of columns that fit a cache, so that one reading of it serves many vectors.
 * Its results have the same bits for any number of threads. One thread, itself parallel.
 */
final class RowBlocks {
  private static final int COLUMNS = 512;

  private final int rows;
  private final int columns;
  private final float[][] blocks;

  /** Copies rows of this many columns. */
  RowBlocks(List<float[]> given, int columns) {
    this.rows = given.size();
    this.columns = columns;
    blocks = new float[ColumnBlocks.count(columns, COLUMNS)][];
    for (int block = 0; block < blocks.length; block++) {
      int from = block * COLUMNS;
      int width = Math.min(COLUMNS, columns - from);
      blocks[block] = new float[rows * width];
      for (int row = 0; row < rows; row++) {
        System.arraycopy(given.get(row), from, blocks[block], row * width, width);
      }
    }
  }

  int rows() {
    return rows;
  }

  /** The inner product of row i and the other's row k is at i · other.rows() + k. */
  double[] products(RowBlocks other) {
    float[][] parts = new float[blocks.length][rows * other.rows];
    if (rows > 0) {
      ColumnBlocks.forEach(
          columns,
          COLUMNS,
          (from, to, block) ->
              Matrices.timesTransposed(
                  blocks[block], other.blocks[block], parts[block], rows, to - from, other.rows));
    }
    double[] sums = new double[rows * other.rows];
    for (float[] part : parts) {
      for (int k = 0; k < sums.length; k++) {
        sums[k] += part[k];
      }
    }
    return sums;
  }

  /** Each vector x, less Σ (u·x) u over the rows u. */
  float[][] remainders(List<float[]> vectors) {
    RowBlocks given = new RowBlocks(vectors, columns);
    double[] products = products(given);
    float[] factors = new float[products.length];
    for (int k = 0; k < factors.length; k++) {
      factors[k] = (float) products[k];
    }
    float[][] rests = vectors.stream().map(float[]::clone).toArray(float[][]::new);
    if (rows > 0) {
      ColumnBlocks.forEach(
          columns,
          COLUMNS,
          (from, to, block) -> {
            // The copy has served, and takes the result
            float[] along = given.blocks[block];
            Matrices.transposedTimes(factors, blocks[block], along, rests.length, rows, to - from);
            for (int k = 0; k < rests.length; k++) {
              subtract(along, k * (to - from), rests[k], from, to);
            }
          });
    }
    return rests;
  }

  private static void subtract(float[] values, int at, float[] row, int from, int to) {
    for (int c = from; c < to; c++) {
      row[c] -= values[at + c - from];
    }
  }
}
