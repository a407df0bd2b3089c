package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.Kernels.LANES;
import static dev.garrison.aggregators.kernels.Kernels.WIDE_LANES;

import jdk.incubator.vector.DoubleVector;
import jdk.incubator.vector.FloatVector;

/** The loops for 16 registers of 256 bits. Each keeps 8 vectors of sums. */
final class NarrowPanelKernels extends VectorPanelKernels {
  private static final int COLUMNS = 2 * WIDTH;

  @Override
  public int columns() {
    return COLUMNS;
  }

  @Override
  public int minimumGroups() {
    return 128;
  }

  @Override
  void sumLanes(float[] a, float[] b, int from, int to, float[] scratch, int lane) {
    for (int row = 0; row < ROWS; row += 2) {
      twoByFour(a, row * WIDTH, b, from, to, scratch, lane + row * ROWS * LANES);
    }
  }

  private static void twoByFour(
      float[] a, int shift, float[] b, int from, int to, float[] scratch, int at) {
    FloatVector zero = FloatVector.zero(FLOATS);
    FloatVector sum00 = zero;
    FloatVector sum01 = zero;
    FloatVector sum02 = zero;
    FloatVector sum03 = zero;
    FloatVector sum10 = zero;
    FloatVector sum11 = zero;
    FloatVector sum12 = zero;
    FloatVector sum13 = zero;
    for (int k = from; k < to; k += ROWS * WIDTH) {
      FloatVector x0 = FloatVector.fromArray(FLOATS, a, k + shift);
      FloatVector x1 = FloatVector.fromArray(FLOATS, a, k + shift + WIDTH);
      FloatVector y0 = FloatVector.fromArray(FLOATS, b, k);
      FloatVector off00 = x0.sub(y0);
      sum00 = off00.mul(off00).add(sum00);
      FloatVector off10 = x1.sub(y0);
      sum10 = off10.mul(off10).add(sum10);
      FloatVector y1 = FloatVector.fromArray(FLOATS, b, k + WIDTH);
      FloatVector off01 = x0.sub(y1);
      sum01 = off01.mul(off01).add(sum01);
      FloatVector off11 = x1.sub(y1);
      sum11 = off11.mul(off11).add(sum11);
      FloatVector y2 = FloatVector.fromArray(FLOATS, b, k + 2 * WIDTH);
      FloatVector off02 = x0.sub(y2);
      sum02 = off02.mul(off02).add(sum02);
      FloatVector off12 = x1.sub(y2);
      sum12 = off12.mul(off12).add(sum12);
      FloatVector y3 = FloatVector.fromArray(FLOATS, b, k + 3 * WIDTH);
      FloatVector off03 = x0.sub(y3);
      sum03 = off03.mul(off03).add(sum03);
      FloatVector off13 = x1.sub(y3);
      sum13 = off13.mul(off13).add(sum13);
    }
    zero.add(sum00).intoArray(scratch, at);
    zero.add(sum01).intoArray(scratch, at + LANES);
    zero.add(sum02).intoArray(scratch, at + 2 * LANES);
    zero.add(sum03).intoArray(scratch, at + 3 * LANES);
    zero.add(sum10).intoArray(scratch, at + 4 * LANES);
    zero.add(sum11).intoArray(scratch, at + 5 * LANES);
    zero.add(sum12).intoArray(scratch, at + 6 * LANES);
    zero.add(sum13).intoArray(scratch, at + 7 * LANES);
  }

  @Override
  public void products(double[][] rows, int first, int second, int length, double[] scratch) {
    for (int row = 0; row < ROWS; row += 2) {
      for (int lane = 0; lane < WIDE_LANES; lane += DOUBLES.length()) {
        multiplyLanes(
            rows, first + row, second, lane, length, scratch, lane + row * ROWS * WIDE_LANES);
      }
    }
  }

  private static void multiplyLanes(
      double[][] rows, int first, int second, int lane, int length, double[] scratch, int at) {
    double[] a0 = rows[first];
    double[] a1 = rows[first + 1];
    double[] b0 = rows[second];
    double[] b1 = rows[second + 1];
    double[] b2 = rows[second + 2];
    double[] b3 = rows[second + 3];
    DoubleVector zero = DoubleVector.zero(DOUBLES);
    DoubleVector sum00 = zero;
    DoubleVector sum01 = zero;
    DoubleVector sum02 = zero;
    DoubleVector sum03 = zero;
    DoubleVector sum10 = zero;
    DoubleVector sum11 = zero;
    DoubleVector sum12 = zero;
    DoubleVector sum13 = zero;
    for (int k = lane; k < length; k += WIDE_LANES) {
      DoubleVector x0 = DoubleVector.fromArray(DOUBLES, a0, k);
      DoubleVector x1 = DoubleVector.fromArray(DOUBLES, a1, k);
      DoubleVector y0 = DoubleVector.fromArray(DOUBLES, b0, k);
      sum00 = x0.fma(y0, sum00);
      sum10 = x1.fma(y0, sum10);
      DoubleVector y1 = DoubleVector.fromArray(DOUBLES, b1, k);
      sum01 = x0.fma(y1, sum01);
      sum11 = x1.fma(y1, sum11);
      DoubleVector y2 = DoubleVector.fromArray(DOUBLES, b2, k);
      sum02 = x0.fma(y2, sum02);
      sum12 = x1.fma(y2, sum12);
      DoubleVector y3 = DoubleVector.fromArray(DOUBLES, b3, k);
      sum03 = x0.fma(y3, sum03);
      sum13 = x1.fma(y3, sum13);
    }
    zero.add(sum00).intoArray(scratch, at);
    zero.add(sum01).intoArray(scratch, at + WIDE_LANES);
    zero.add(sum02).intoArray(scratch, at + 2 * WIDE_LANES);
    zero.add(sum03).intoArray(scratch, at + 3 * WIDE_LANES);
    zero.add(sum10).intoArray(scratch, at + 4 * WIDE_LANES);
    zero.add(sum11).intoArray(scratch, at + 5 * WIDE_LANES);
    zero.add(sum12).intoArray(scratch, at + 6 * WIDE_LANES);
    zero.add(sum13).intoArray(scratch, at + 7 * WIDE_LANES);
  }

  @Override
  public void addMembers(float[] tile, float[] members, float[][] sums, int at) {
    float[] out0 = sums[0];
    float[] out1 = sums[1];
    float[] out2 = sums[2];
    float[] out3 = sums[3];
    FloatVector sum00 = FloatVector.fromArray(FLOATS, out0, at);
    FloatVector sum01 = FloatVector.fromArray(FLOATS, out0, at + WIDTH);
    FloatVector sum10 = FloatVector.fromArray(FLOATS, out1, at);
    FloatVector sum11 = FloatVector.fromArray(FLOATS, out1, at + WIDTH);
    FloatVector sum20 = FloatVector.fromArray(FLOATS, out2, at);
    FloatVector sum21 = FloatVector.fromArray(FLOATS, out2, at + WIDTH);
    FloatVector sum30 = FloatVector.fromArray(FLOATS, out3, at);
    FloatVector sum31 = FloatVector.fromArray(FLOATS, out3, at + WIDTH);
    for (int m = 0; m < members.length; m += ROWS) {
      int k = m * (COLUMNS / ROWS);
      FloatVector x0 = FloatVector.fromArray(FLOATS, tile, k);
      FloatVector x1 = FloatVector.fromArray(FLOATS, tile, k + WIDTH);
      FloatVector factor0 = FloatVector.broadcast(FLOATS, members[m]);
      sum00 = x0.fma(factor0, sum00);
      sum01 = x1.fma(factor0, sum01);
      FloatVector factor1 = FloatVector.broadcast(FLOATS, members[m + 1]);
      sum10 = x0.fma(factor1, sum10);
      sum11 = x1.fma(factor1, sum11);
      FloatVector factor2 = FloatVector.broadcast(FLOATS, members[m + 2]);
      sum20 = x0.fma(factor2, sum20);
      sum21 = x1.fma(factor2, sum21);
      FloatVector factor3 = FloatVector.broadcast(FLOATS, members[m + 3]);
      sum30 = x0.fma(factor3, sum30);
      sum31 = x1.fma(factor3, sum31);
    }
    FloatVector none = FloatVector.broadcast(FLOATS, -0f);
    none.add(sum00).intoArray(out0, at);
    none.add(sum01).intoArray(out0, at + WIDTH);
    none.add(sum10).intoArray(out1, at);
    none.add(sum11).intoArray(out1, at + WIDTH);
    none.add(sum20).intoArray(out2, at);
    none.add(sum21).intoArray(out2, at + WIDTH);
    none.add(sum30).intoArray(out3, at);
    none.add(sum31).intoArray(out3, at + WIDTH);
  }
}
