package dev.garrison.aggregators.kernels;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/** {@link MatrixKernels} with the Vector API. */
final class VectorMatrixKernels implements MatrixKernels {
  private static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
  private static final int WIDTH = FLOATS.length();
  private static final int ROWS = 5;

  private final MatrixKernels rest = new ScalarMatrixKernels();

  @Override
  public void timesTransposed(float[] a, float[] b, float[] c, int rows, int depth, int columns) {
    if (rows < 2 || depth < LANES) {
      rest.timesTransposed(a, b, c, rows, depth, columns);
      return;
    }
    // The last tile overlaps the one before. Where there is no whole one, all its rows are the
    // same.
    int many = columns < ROWS ? 1 : ROWS;
    float[] lanes = new float[2 * ROWS * LANES];
    for (int nextJ = 0; nextJ < columns; nextJ += many) {
      int j = Math.min(nextJ, columns - many);
      for (int nextI = 0; nextI < rows; nextI += 2) {
        int i = Math.min(nextI, rows - 2);
        for (int lane = 0; lane < LANES; lane += WIDTH) {
          products(a, i * depth, b, j * depth, many == 1 ? 0 : depth, depth, lanes, lane);
        }
        for (int k = 0; k < 2 * many; k++) {
          int row = i + (k & 1);
          int column = j + (k >> 1);
          c[row * columns + column] =
              MatrixKernels.finish(lanes, k * LANES, a, row * depth, b, column * depth, depth);
        }
      }
    }
  }

  /** One strip of the lanes, for two rows of A by five of B. */
  private static void products(
      float[] a, int aAt, float[] b, int bAt, int step, int depth, float[] lanes, int lane) {
    FloatVector zero = FloatVector.zero(FLOATS);
    FloatVector s00 = zero;
    FloatVector s01 = zero;
    FloatVector s10 = zero;
    FloatVector s11 = zero;
    FloatVector s20 = zero;
    FloatVector s21 = zero;
    FloatVector s30 = zero;
    FloatVector s31 = zero;
    FloatVector s40 = zero;
    FloatVector s41 = zero;
    int end = depth - depth % LANES;
    for (int p = lane; p < end; p += LANES) {
      FloatVector a0 = FloatVector.fromArray(FLOATS, a, aAt + p);
      FloatVector a1 = FloatVector.fromArray(FLOATS, a, aAt + depth + p);
      FloatVector b0 = FloatVector.fromArray(FLOATS, b, bAt + p);
      s00 = a0.mul(b0).add(s00);
      s01 = a1.mul(b0).add(s01);
      FloatVector b1 = FloatVector.fromArray(FLOATS, b, bAt + step + p);
      s10 = a0.mul(b1).add(s10);
      s11 = a1.mul(b1).add(s11);
      FloatVector b2 = FloatVector.fromArray(FLOATS, b, bAt + 2 * step + p);
      s20 = a0.mul(b2).add(s20);
      s21 = a1.mul(b2).add(s21);
      FloatVector b3 = FloatVector.fromArray(FLOATS, b, bAt + 3 * step + p);
      s30 = a0.mul(b3).add(s30);
      s31 = a1.mul(b3).add(s31);
      FloatVector b4 = FloatVector.fromArray(FLOATS, b, bAt + 4 * step + p);
      s40 = a0.mul(b4).add(s40);
      s41 = a1.mul(b4).add(s41);
    }
    s00.intoArray(lanes, lane);
    s01.intoArray(lanes, lane + LANES);
    s10.intoArray(lanes, lane + 2 * LANES);
    s11.intoArray(lanes, lane + 3 * LANES);
    s20.intoArray(lanes, lane + 4 * LANES);
    s21.intoArray(lanes, lane + 5 * LANES);
    s30.intoArray(lanes, lane + 6 * LANES);
    s31.intoArray(lanes, lane + 7 * LANES);
    s40.intoArray(lanes, lane + 8 * LANES);
    s41.intoArray(lanes, lane + 9 * LANES);
  }

  @Override
  public void transposedTimes(float[] a, float[] b, float[] c, int rows, int depth, int columns) {
    if (columns < 2 * WIDTH) {
      rest.transposedTimes(a, b, c, rows, depth, columns);
      return;
    }
    int many = rows < ROWS ? 1 : ROWS;
    for (int nextJ = 0; nextJ < columns; nextJ += 2 * WIDTH) {
      int j = Math.min(nextJ, columns - 2 * WIDTH);
      for (int nextI = 0; nextI < rows; nextI += many) {
        tile(a, b, c, Math.min(nextI, rows - many), j, many == 1 ? 0 : 1, rows, depth, columns);
      }
    }
  }

  /** Five rows by two vectors of Aᵀ·B, from element (i, j). */
  private static void tile(
      float[] a, float[] b, float[] c, int i, int j, int step, int rows, int depth, int columns) {
    FloatVector zero = FloatVector.zero(FLOATS);
    FloatVector s00 = zero;
    FloatVector s01 = zero;
    FloatVector s10 = zero;
    FloatVector s11 = zero;
    FloatVector s20 = zero;
    FloatVector s21 = zero;
    FloatVector s30 = zero;
    FloatVector s31 = zero;
    FloatVector s40 = zero;
    FloatVector s41 = zero;
    for (int p = 0, left = i, right = j; p < depth; p++, left += rows, right += columns) {
      FloatVector b0 = FloatVector.fromArray(FLOATS, b, right);
      FloatVector b1 = FloatVector.fromArray(FLOATS, b, right + WIDTH);
      FloatVector a0 = FloatVector.broadcast(FLOATS, a[left]);
      s00 = b0.mul(a0).add(s00);
      s01 = b1.mul(a0).add(s01);
      FloatVector a1 = FloatVector.broadcast(FLOATS, a[left + step]);
      s10 = b0.mul(a1).add(s10);
      s11 = b1.mul(a1).add(s11);
      FloatVector a2 = FloatVector.broadcast(FLOATS, a[left + 2 * step]);
      s20 = b0.mul(a2).add(s20);
      s21 = b1.mul(a2).add(s21);
      FloatVector a3 = FloatVector.broadcast(FLOATS, a[left + 3 * step]);
      s30 = b0.mul(a3).add(s30);
      s31 = b1.mul(a3).add(s31);
      FloatVector a4 = FloatVector.broadcast(FLOATS, a[left + 4 * step]);
      s40 = b0.mul(a4).add(s40);
      s41 = b1.mul(a4).add(s41);
    }
    int at = i * columns + j;
    int down = step * columns;
    s00.intoArray(c, at);
    s01.intoArray(c, at + WIDTH);
    s10.intoArray(c, at + down);
    s11.intoArray(c, at + down + WIDTH);
    s20.intoArray(c, at + 2 * down);
    s21.intoArray(c, at + 2 * down + WIDTH);
    s30.intoArray(c, at + 3 * down);
    s31.intoArray(c, at + 3 * down + WIDTH);
    s40.intoArray(c, at + 4 * down);
    s41.intoArray(c, at + 4 * down + WIDTH);
  }

  @Override
  public void addOffsets(
      float[] centre, float[][] rows, float[] shares, float factor, int from, int to, float[] out) {
    FloatVector zero = FloatVector.zero(FLOATS);
    FloatVector times = FloatVector.broadcast(FLOATS, factor);
    int k = from;
    for (; k <= to - 4 * WIDTH; k += 4 * WIDTH) {
      FloatVector x0 = FloatVector.fromArray(FLOATS, centre, k);
      FloatVector x1 = FloatVector.fromArray(FLOATS, centre, k + WIDTH);
      FloatVector x2 = FloatVector.fromArray(FLOATS, centre, k + 2 * WIDTH);
      FloatVector x3 = FloatVector.fromArray(FLOATS, centre, k + 3 * WIDTH);
      FloatVector s0 = zero;
      FloatVector s1 = zero;
      FloatVector s2 = zero;
      FloatVector s3 = zero;
      for (int i = 0; i < rows.length; i++) {
        float[] row = rows[i];
        FloatVector share = FloatVector.broadcast(FLOATS, shares[i]);
        s0 = FloatVector.fromArray(FLOATS, row, k).sub(x0).mul(share).add(s0);
        s1 = FloatVector.fromArray(FLOATS, row, k + WIDTH).sub(x1).mul(share).add(s1);
        s2 = FloatVector.fromArray(FLOATS, row, k + 2 * WIDTH).sub(x2).mul(share).add(s2);
        s3 = FloatVector.fromArray(FLOATS, row, k + 3 * WIDTH).sub(x3).mul(share).add(s3);
      }
      times.mul(s0).add(x0).intoArray(out, k);
      times.mul(s1).add(x1).intoArray(out, k + WIDTH);
      times.mul(s2).add(x2).intoArray(out, k + 2 * WIDTH);
      times.mul(s3).add(x3).intoArray(out, k + 3 * WIDTH);
    }
    rest.addOffsets(centre, rows, shares, factor, k, to, out);
  }

  @Override
  public void addDeviation(float[][] rows, float factor, int from, int to, float[] centre) {
    FloatVector zero = FloatVector.zero(FLOATS);
    int k = from;
    for (; k <= to - 2 * WIDTH; k += 2 * WIDTH) {
      FloatVector x0 = FloatVector.fromArray(FLOATS, centre, k);
      FloatVector x1 = FloatVector.fromArray(FLOATS, centre, k + WIDTH);
      FloatVector s0 = zero;
      FloatVector s1 = zero;
      for (float[] row : rows) {
        FloatVector off0 = FloatVector.fromArray(FLOATS, row, k).sub(x0);
        s0 = off0.mul(off0).add(s0);
        FloatVector off1 = FloatVector.fromArray(FLOATS, row, k + WIDTH).sub(x1);
        s1 = off1.mul(off1).add(s1);
      }
      s0.sqrt().mul(factor).add(x0).intoArray(centre, k);
      s1.sqrt().mul(factor).add(x1).intoArray(centre, k + WIDTH);
    }
    rest.addDeviation(rows, factor, k, to, centre);
  }

  @Override
  public void sumWide(float[][] rows, int from, int length, double[] sums) {
    VectorWideSums.sum(rows, from, length, sums);
  }

  @Override
  public void sumSquaresWide(float[][] rows, int from, int length, double[] centre, double[] sums) {
    VectorWideSums.sumSquares(rows, from, length, centre, sums);
  }
}
