package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.Kernels.WIDE_LANES;

import jdk.incubator.vector.DoubleVector;
import jdk.incubator.vector.VectorSpecies;

/** The loop for 16 registers of 256 bits. It keeps 8 vectors of sums. */
final class NarrowPanelKernels implements PanelKernels {
  private static final VectorSpecies<Double> DOUBLES = DoubleVector.SPECIES_PREFERRED;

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
}
