package dev.garrison.aggregators.kernels;

import java.util.Arrays;

/** {@link MatrixKernels} in plain loops. */
final class ScalarMatrixKernels implements MatrixKernels {
  @Override
  public void timesTransposed(float[] a, float[] b, float[] c, int rows, int depth, int columns) {
    float[] lanes = new float[LANES];
    for (int i = 0; i < rows; i++) {
      for (int j = 0; j < columns; j++) {
        c[i * columns + j] = product(a, i * depth, b, j * depth, depth, lanes);
      }
    }
  }

  private static float product(float[] a, int aAt, float[] b, int bAt, int depth, float[] lanes) {
    Arrays.fill(lanes, 0);
    for (int p = 0; p <= depth - LANES; p += LANES) {
      for (int lane = 0; lane < LANES; lane++) {
        lanes[lane] += a[aAt + p + lane] * b[bAt + p + lane];
      }
    }
    return MatrixKernels.finish(lanes, 0, a, aAt, b, bAt, depth);
  }

  @Override
  public void transposedTimes(float[] a, float[] b, float[] c, int rows, int depth, int columns) {
    Arrays.fill(c, 0, rows * columns, 0);
    for (int i = 0; i < rows; i++) {
      for (int p = 0; p < depth; p++) {
        addTimes(a[p * rows + i], b, p * columns, c, i * columns, columns);
      }
    }
  }

  private static void addTimes(float factor, float[] b, int bAt, float[] c, int cAt, int length) {
    for (int j = 0; j < length; j++) {
      c[cAt + j] += factor * b[bAt + j];
    }
  }

  @Override
  public void addOffsets(
      float[] centre, float[][] rows, float[] shares, float factor, int from, int to, float[] out) {
    Arrays.fill(out, from, to, 0);
    for (int i = 0; i < rows.length; i++) {
      float[] row = rows[i];
      float share = shares[i];
      for (int k = from; k < to; k++) {
        out[k] += share * (row[k] - centre[k]);
      }
    }

    for (int k = from; k < to; k++) {
      out[k] = factor * out[k] + centre[k];
    }
  }

  @Override
  public void addDeviation(float[][] rows, float factor, int from, int to, float[] centre) {
    for (int k = from; k < to; k++) {
      float sum = 0;
      for (float[] row : rows) {
        float off = row[k] - centre[k];
        sum += off * off;
      }
      centre[k] += factor * (float) Math.sqrt(sum);
    }
  }

  @Override
  public void sumWide(float[][] rows, int from, int length, double[] sums) {
    Arrays.fill(sums, 0, length, 0);
    for (float[] row : rows) {
      for (int k = 0; k < length; k++) {
        sums[k] += row[from + k];
      }
    }
  }

  @Override
  public void sumSquaresWide(float[][] rows, int from, int length, double[] centre, double[] sums) {
    Arrays.fill(sums, 0, length, 0);
    for (float[] row : rows) {
      for (int k = 0; k < length; k++) {
        double off = row[from + k] - centre[k];
        sums[k] += off * off;
      }
    }
  }
}
