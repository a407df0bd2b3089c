package dev.garrison.aggregators.kernels;

import java.util.Arrays;
import jdk.incubator.vector.DoubleVector;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/**
 * Sums of columns in double, with the Vector API. Each loop runs along four rows, so that the JIT
 * checks their bounds once. Every column is still summed in the order of the rows. Any thread.
 */
final class VectorWideSums {
  private static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
  private static final VectorSpecies<Double> DOUBLES = DoubleVector.SPECIES_PREFERRED;
  private static final int WIDTH = DOUBLES.length();

  private VectorWideSums() {}

  /** As {@link MatrixKernels#sumWide}. */
  static void sum(float[][] rows, int from, int length, double[] sums) {
    Arrays.fill(sums, 0, length, 0);
    int end = inVectors(rows, from, length);
    int i = 0;
    for (; i + 4 <= rows.length; i += 4) {
      add(rows[i], rows[i + 1], rows[i + 2], rows[i + 3], from, end, sums);
    }
    for (; i < rows.length; i++) {
      add(rows[i], from, end, sums);
    }
    for (int k = end; k < length; k++) {
      for (float[] row : rows) {
        sums[k] += row[from + k];
      }
    }
  }

  /** As {@link MatrixKernels#sumSquaresWide}. */
  static void sumSquares(float[][] rows, int from, int length, double[] centre, double[] sums) {
    Arrays.fill(sums, 0, length, 0);
    int end = inVectors(rows, from, length);
    int i = 0;
    for (; i + 4 <= rows.length; i += 4) {
      addSquares(rows[i], rows[i + 1], rows[i + 2], rows[i + 3], from, end, centre, sums);
    }
    for (; i < rows.length; i++) {
      addSquares(rows[i], from, end, centre, sums);
    }
    for (int k = end; k < length; k++) {
      for (float[] row : rows) {
        double off = row[from + k] - centre[k];
        sums[k] += off * off;
      }
    }
  }

  /** Columns that vectors can sum. A vector of floats reaches twice as far as the half in use. */
  private static int inVectors(float[][] rows, int from, int length) {
    int columns = length;
    for (float[] row : rows) {
      columns = Math.min(columns, row.length - from - WIDTH);
    }
    return DOUBLES.loopBound(Math.max(0, columns));
  }

  private static void add(
      float[] a, float[] b, float[] c, float[] d, int from, int end, double[] sums) {
    for (int k = 0; k < end; k += WIDTH) {
      DoubleVector x0 =
          (DoubleVector)
              FloatVector.fromArray(FLOATS, a, from + k)
                  .convertShape(VectorOperators.F2D, DOUBLES, 0);
      DoubleVector x1 =
          (DoubleVector)
              FloatVector.fromArray(FLOATS, b, from + k)
                  .convertShape(VectorOperators.F2D, DOUBLES, 0);
      DoubleVector x2 =
          (DoubleVector)
              FloatVector.fromArray(FLOATS, c, from + k)
                  .convertShape(VectorOperators.F2D, DOUBLES, 0);
      DoubleVector x3 =
          (DoubleVector)
              FloatVector.fromArray(FLOATS, d, from + k)
                  .convertShape(VectorOperators.F2D, DOUBLES, 0);
      DoubleVector sum = DoubleVector.fromArray(DOUBLES, sums, k);
      sum = x0.add(sum);
      sum = x1.add(sum);
      sum = x2.add(sum);
      x3.add(sum).intoArray(sums, k);
    }
  }

  private static void add(float[] row, int from, int end, double[] sums) {
    for (int k = 0; k < end; k += WIDTH) {
      DoubleVector x0 =
          (DoubleVector)
              FloatVector.fromArray(FLOATS, row, from + k)
                  .convertShape(VectorOperators.F2D, DOUBLES, 0);
      DoubleVector sum = DoubleVector.fromArray(DOUBLES, sums, k);
      x0.add(sum).intoArray(sums, k);
    }
  }

  private static void addSquares(
      float[] a,
      float[] b,
      float[] c,
      float[] d,
      int from,
      int end,
      double[] centre,
      double[] sums) {
    for (int k = 0; k < end; k += WIDTH) {
      DoubleVector middle = DoubleVector.fromArray(DOUBLES, centre, k);
      DoubleVector x0 =
          ((DoubleVector)
                  FloatVector.fromArray(FLOATS, a, from + k)
                      .convertShape(VectorOperators.F2D, DOUBLES, 0))
              .sub(middle);
      DoubleVector x1 =
          ((DoubleVector)
                  FloatVector.fromArray(FLOATS, b, from + k)
                      .convertShape(VectorOperators.F2D, DOUBLES, 0))
              .sub(middle);
      DoubleVector x2 =
          ((DoubleVector)
                  FloatVector.fromArray(FLOATS, c, from + k)
                      .convertShape(VectorOperators.F2D, DOUBLES, 0))
              .sub(middle);
      DoubleVector x3 =
          ((DoubleVector)
                  FloatVector.fromArray(FLOATS, d, from + k)
                      .convertShape(VectorOperators.F2D, DOUBLES, 0))
              .sub(middle);
      DoubleVector sum = DoubleVector.fromArray(DOUBLES, sums, k);
      sum = x0.mul(x0).add(sum);
      sum = x1.mul(x1).add(sum);
      sum = x2.mul(x2).add(sum);
      x3.mul(x3).add(sum).intoArray(sums, k);
    }
  }

  private static void addSquares(float[] row, int from, int end, double[] centre, double[] sums) {
    for (int k = 0; k < end; k += WIDTH) {
      DoubleVector middle = DoubleVector.fromArray(DOUBLES, centre, k);
      DoubleVector x0 =
          ((DoubleVector)
                  FloatVector.fromArray(FLOATS, row, from + k)
                      .convertShape(VectorOperators.F2D, DOUBLES, 0))
              .sub(middle);
      DoubleVector sum = DoubleVector.fromArray(DOUBLES, sums, k);
      x0.mul(x0).add(sum).intoArray(sums, k);
    }
  }
}
