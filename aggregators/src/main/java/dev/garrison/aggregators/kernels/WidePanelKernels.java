package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.Kernels.WIDE_LANES;

import jdk.incubator.vector.DoubleVector;
import jdk.incubator.vector.VectorSpecies;

/** The loop for 32 registers of 512 bits. It keeps 16 vectors of sums. */
final class WidePanelKernels implements PanelKernels {
  private static final VectorSpecies<Double> DOUBLES = DoubleVector.SPECIES_PREFERRED;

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
}
