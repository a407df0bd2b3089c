package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.Kernels.LANES;
import static dev.garrison.aggregators.kernels.Kernels.WIDE_LANES;

import jdk.incubator.vector.DoubleVector;
import jdk.incubator.vector.FloatVector;

/** The loops for 32 registers of 512 bits. Each keeps 16 vectors of sums. */
final class WidePanelKernels extends VectorPanelKernels {
  private static final int COLUMNS = 4 * WIDTH;

  @Override
  public int columns() {
    return COLUMNS;
  }

  @Override
  public int minimumGroups() {
    return 40;
  }

  @Override
  void sumLanes(float[] a, float[] b, int from, int to, float[] scratch, int lane) {
    FloatVector zero = FloatVector.zero(FLOATS);
    FloatVector sum00 = zero;
    FloatVector sum01 = zero;
    FloatVector sum02 = zero;
    FloatVector sum03 = zero;
    FloatVector sum10 = zero;
    FloatVector sum11 = zero;
    FloatVector sum12 = zero;
    FloatVector sum13 = zero;
    FloatVector sum20 = zero;
    FloatVector sum21 = zero;
    FloatVector sum22 = zero;
    FloatVector sum23 = zero;
    FloatVector sum30 = zero;
    FloatVector sum31 = zero;
    FloatVector sum32 = zero;
    FloatVector sum33 = zero;
    for (int k = from; k < to; k += ROWS * WIDTH) {
      FloatVector x0 = FloatVector.fromArray(FLOATS, a, k);
      FloatVector x1 = FloatVector.fromArray(FLOATS, a, k + WIDTH);
      FloatVector x2 = FloatVector.fromArray(FLOATS, a, k + 2 * WIDTH);
      FloatVector x3 = FloatVector.fromArray(FLOATS, a, k + 3 * WIDTH);
      FloatVector y0 = FloatVector.fromArray(FLOATS, b, k);
      FloatVector y1 = FloatVector.fromArray(FLOATS, b, k + WIDTH);
      FloatVector y2 = FloatVector.fromArray(FLOATS, b, k + 2 * WIDTH);
      FloatVector y3 = FloatVector.fromArray(FLOATS, b, k + 3 * WIDTH);
      FloatVector off00 = x0.sub(y0);
      sum00 = off00.mul(off00).add(sum00);
      FloatVector off01 = x0.sub(y1);
      sum01 = off01.mul(off01).add(sum01);
      FloatVector off02 = x0.sub(y2);
      sum02 = off02.mul(off02).add(sum02);
      FloatVector off03 = x0.sub(y3);
      sum03 = off03.mul(off03).add(sum03);
      FloatVector off10 = x1.sub(y0);
      sum10 = off10.mul(off10).add(sum10);
      FloatVector off11 = x1.sub(y1);
      sum11 = off11.mul(off11).add(sum11);
      FloatVector off12 = x1.sub(y2);
      sum12 = off12.mul(off12).add(sum12);
      FloatVector off13 = x1.sub(y3);
      sum13 = off13.mul(off13).add(sum13);
      FloatVector off20 = x2.sub(y0);
      sum20 = off20.mul(off20).add(sum20);
      FloatVector off21 = x2.sub(y1);
      sum21 = off21.mul(off21).add(sum21);
      FloatVector off22 = x2.sub(y2);
      sum22 = off22.mul(off22).add(sum22);
      FloatVector off23 = x2.sub(y3);
      sum23 = off23.mul(off23).add(sum23);
      FloatVector off30 = x3.sub(y0);
      sum30 = off30.mul(off30).add(sum30);
      FloatVector off31 = x3.sub(y1);
      sum31 = off31.mul(off31).add(sum31);
      FloatVector off32 = x3.sub(y2);
      sum32 = off32.mul(off32).add(sum32);
      FloatVector off33 = x3.sub(y3);
      sum33 = off33.mul(off33).add(sum33);
    }
    zero.add(sum00).intoArray(scratch, lane);
    zero.add(sum01).intoArray(scratch, lane + LANES);
    zero.add(sum02).intoArray(scratch, lane + 2 * LANES);
    zero.add(sum03).intoArray(scratch, lane + 3 * LANES);
    zero.add(sum10).intoArray(scratch, lane + 4 * LANES);
    zero.add(sum11).intoArray(scratch, lane + 5 * LANES);
    zero.add(sum12).intoArray(scratch, lane + 6 * LANES);
    zero.add(sum13).intoArray(scratch, lane + 7 * LANES);
    zero.add(sum20).intoArray(scratch, lane + 8 * LANES);
    zero.add(sum21).intoArray(scratch, lane + 9 * LANES);
    zero.add(sum22).intoArray(scratch, lane + 10 * LANES);
    zero.add(sum23).intoArray(scratch, lane + 11 * LANES);
    zero.add(sum30).intoArray(scratch, lane + 12 * LANES);
    zero.add(sum31).intoArray(scratch, lane + 13 * LANES);
    zero.add(sum32).intoArray(scratch, lane + 14 * LANES);
    zero.add(sum33).intoArray(scratch, lane + 15 * LANES);
  }

  @Override
  public void products(double[][] rows, int first, int second, int length, double[] scratch) {
    multiplyLanes(rows, first, second, 0, length, scratch);
    multiplyLanes(rows, first, second, WIDE_LANES / 2, length, scratch);
  }

  private static void multiplyLanes(
      double[][] rows, int first, int second, int lane, int length, double[] scratch) {
    double[] a0 = rows[first];
    double[] a1 = rows[first + 1];
    double[] a2 = rows[first + 2];
    double[] a3 = rows[first + 3];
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
    DoubleVector sum20 = zero;
    DoubleVector sum21 = zero;
    DoubleVector sum22 = zero;
    DoubleVector sum23 = zero;
    DoubleVector sum30 = zero;
    DoubleVector sum31 = zero;
    DoubleVector sum32 = zero;
    DoubleVector sum33 = zero;
    for (int k = lane; k < length; k += WIDE_LANES) {
      DoubleVector x0 = DoubleVector.fromArray(DOUBLES, a0, k);
      DoubleVector x1 = DoubleVector.fromArray(DOUBLES, a1, k);
      DoubleVector x2 = DoubleVector.fromArray(DOUBLES, a2, k);
      DoubleVector x3 = DoubleVector.fromArray(DOUBLES, a3, k);
      DoubleVector y0 = DoubleVector.fromArray(DOUBLES, b0, k);
      DoubleVector y1 = DoubleVector.fromArray(DOUBLES, b1, k);
      DoubleVector y2 = DoubleVector.fromArray(DOUBLES, b2, k);
      DoubleVector y3 = DoubleVector.fromArray(DOUBLES, b3, k);
      sum00 = x0.fma(y0, sum00);
      sum01 = x0.fma(y1, sum01);
      sum02 = x0.fma(y2, sum02);
      sum03 = x0.fma(y3, sum03);
      sum10 = x1.fma(y0, sum10);
      sum11 = x1.fma(y1, sum11);
      sum12 = x1.fma(y2, sum12);
      sum13 = x1.fma(y3, sum13);
      sum20 = x2.fma(y0, sum20);
      sum21 = x2.fma(y1, sum21);
      sum22 = x2.fma(y2, sum22);
      sum23 = x2.fma(y3, sum23);
      sum30 = x3.fma(y0, sum30);
      sum31 = x3.fma(y1, sum31);
      sum32 = x3.fma(y2, sum32);
      sum33 = x3.fma(y3, sum33);
    }
    zero.add(sum00).intoArray(scratch, lane);
    zero.add(sum01).intoArray(scratch, lane + WIDE_LANES);
    zero.add(sum02).intoArray(scratch, lane + 2 * WIDE_LANES);
    zero.add(sum03).intoArray(scratch, lane + 3 * WIDE_LANES);
    zero.add(sum10).intoArray(scratch, lane + 4 * WIDE_LANES);
    zero.add(sum11).intoArray(scratch, lane + 5 * WIDE_LANES);
    zero.add(sum12).intoArray(scratch, lane + 6 * WIDE_LANES);
    zero.add(sum13).intoArray(scratch, lane + 7 * WIDE_LANES);
    zero.add(sum20).intoArray(scratch, lane + 8 * WIDE_LANES);
    zero.add(sum21).intoArray(scratch, lane + 9 * WIDE_LANES);
    zero.add(sum22).intoArray(scratch, lane + 10 * WIDE_LANES);
    zero.add(sum23).intoArray(scratch, lane + 11 * WIDE_LANES);
    zero.add(sum30).intoArray(scratch, lane + 12 * WIDE_LANES);
    zero.add(sum31).intoArray(scratch, lane + 13 * WIDE_LANES);
    zero.add(sum32).intoArray(scratch, lane + 14 * WIDE_LANES);
    zero.add(sum33).intoArray(scratch, lane + 15 * WIDE_LANES);
  }

  @Override
  public void addMembers(float[] tile, float[] members, float[][] sums, int at) {
    float[] out0 = sums[0];
    float[] out1 = sums[1];
    float[] out2 = sums[2];
    float[] out3 = sums[3];
    FloatVector sum00 = FloatVector.fromArray(FLOATS, out0, at);
    FloatVector sum01 = FloatVector.fromArray(FLOATS, out0, at + WIDTH);
    FloatVector sum02 = FloatVector.fromArray(FLOATS, out0, at + 2 * WIDTH);
    FloatVector sum03 = FloatVector.fromArray(FLOATS, out0, at + 3 * WIDTH);
    FloatVector sum10 = FloatVector.fromArray(FLOATS, out1, at);
    FloatVector sum11 = FloatVector.fromArray(FLOATS, out1, at + WIDTH);
    FloatVector sum12 = FloatVector.fromArray(FLOATS, out1, at + 2 * WIDTH);
    FloatVector sum13 = FloatVector.fromArray(FLOATS, out1, at + 3 * WIDTH);
    FloatVector sum20 = FloatVector.fromArray(FLOATS, out2, at);
    FloatVector sum21 = FloatVector.fromArray(FLOATS, out2, at + WIDTH);
    FloatVector sum22 = FloatVector.fromArray(FLOATS, out2, at + 2 * WIDTH);
    FloatVector sum23 = FloatVector.fromArray(FLOATS, out2, at + 3 * WIDTH);
    FloatVector sum30 = FloatVector.fromArray(FLOATS, out3, at);
    FloatVector sum31 = FloatVector.fromArray(FLOATS, out3, at + WIDTH);
    FloatVector sum32 = FloatVector.fromArray(FLOATS, out3, at + 2 * WIDTH);
    FloatVector sum33 = FloatVector.fromArray(FLOATS, out3, at + 3 * WIDTH);
    for (int m = 0; m < members.length; m += ROWS) {
      int k = m * (COLUMNS / ROWS);
      FloatVector x0 = FloatVector.fromArray(FLOATS, tile, k);
      FloatVector x1 = FloatVector.fromArray(FLOATS, tile, k + WIDTH);
      FloatVector x2 = FloatVector.fromArray(FLOATS, tile, k + 2 * WIDTH);
      FloatVector x3 = FloatVector.fromArray(FLOATS, tile, k + 3 * WIDTH);
      FloatVector factor0 = FloatVector.broadcast(FLOATS, members[m]);
      sum00 = x0.fma(factor0, sum00);
      sum01 = x1.fma(factor0, sum01);
      sum02 = x2.fma(factor0, sum02);
      sum03 = x3.fma(factor0, sum03);
      FloatVector factor1 = FloatVector.broadcast(FLOATS, members[m + 1]);
      sum10 = x0.fma(factor1, sum10);
      sum11 = x1.fma(factor1, sum11);
      sum12 = x2.fma(factor1, sum12);
      sum13 = x3.fma(factor1, sum13);
      FloatVector factor2 = FloatVector.broadcast(FLOATS, members[m + 2]);
      sum20 = x0.fma(factor2, sum20);
      sum21 = x1.fma(factor2, sum21);
      sum22 = x2.fma(factor2, sum22);
      sum23 = x3.fma(factor2, sum23);
      FloatVector factor3 = FloatVector.broadcast(FLOATS, members[m + 3]);
      sum30 = x0.fma(factor3, sum30);
      sum31 = x1.fma(factor3, sum31);
      sum32 = x2.fma(factor3, sum32);
      sum33 = x3.fma(factor3, sum33);
    }
    FloatVector none = FloatVector.broadcast(FLOATS, -0f);
    none.add(sum00).intoArray(out0, at);
    none.add(sum01).intoArray(out0, at + WIDTH);
    none.add(sum02).intoArray(out0, at + 2 * WIDTH);
    none.add(sum03).intoArray(out0, at + 3 * WIDTH);
    none.add(sum10).intoArray(out1, at);
    none.add(sum11).intoArray(out1, at + WIDTH);
    none.add(sum12).intoArray(out1, at + 2 * WIDTH);
    none.add(sum13).intoArray(out1, at + 3 * WIDTH);
    none.add(sum20).intoArray(out2, at);
    none.add(sum21).intoArray(out2, at + WIDTH);
    none.add(sum22).intoArray(out2, at + 2 * WIDTH);
    none.add(sum23).intoArray(out2, at + 3 * WIDTH);
    none.add(sum30).intoArray(out3, at);
    none.add(sum31).intoArray(out3, at + WIDTH);
    none.add(sum32).intoArray(out3, at + 2 * WIDTH);
    none.add(sum33).intoArray(out3, at + 3 * WIDTH);
  }
}
