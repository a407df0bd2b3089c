package dev.garrison.aggregators.kernels;

import java.util.Arrays;

/** {@link MatrixKernels} in plain loops. */
final class ScalarMatrixKernels implements MatrixKernels {
  @Override
  public void timesTransposed(float[] a, float[] b, float[] c, int rows, int depth, int columns) {
    float[] lanes = new float[LANES];
    for (int i = 0; i < rows; i++) {
      for (int j = 0; j < columns; j++) {
        Arrays.fill(lanes, 0);
        for (int p = 0; p < depth - depth % LANES; p++) {
          lanes[p % LANES] += a[i * depth + p] * b[j * depth + p];
        }
        c[i * columns + j] = MatrixKernels.finish(lanes, 0, a, i * depth, b, j * depth, depth);
      }
    }
  }

  @Override
  public void transposedTimes(float[] a, float[] b, float[] c, int rows, int depth, int columns) {
    Arrays.fill(c, 0, rows * columns, 0);
    for (int i = 0; i < rows; i++) {
      for (int p = 0; p < depth; p++) {
        float left = a[p * rows + i];
        for (int j = 0; j < columns; j++) {
          c[i * columns + j] += left * b[p * columns + j];
        }
      }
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

  @Override
  public void fromBytes(
      byte[] bytes, int from, float less, float divisor, float[] out, int at, int length) {
    for (int k = 0; k < length; k++) {
      out[at + k] = ((bytes[from + k] & 0xff) - less) / divisor;
    }
  }
}
