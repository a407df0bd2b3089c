package dev.garrison.aggregators.kernels;

import java.util.Arrays;
import java.util.Objects;

/**
 * Means of rows, coordinate by coordinate.
 *
 * <p>Formula: the float sum in the order of the rows, divided by their number; a coordinate at
 * which that sum overflows although the values are finite is computed again in double. A non-finite
 * value gives a non-finite mean. Stateless, any thread; the rows are not modified.
 */
public final class RowMeans {
  private RowMeans() {}

  /**
   * Mean of all rows over all columns, in parallel.
   *
   * @param rows at least one, each as long as out
   * @param out not a row
   */
  public static void mean(float[][] rows, float[] out) {
    for (float[] row : rows) {
      Objects.checkFromToIndex(0, out.length, row.length);
    }
    ColumnBlocks.forEach(out.length, (from, to, block) -> mean(rows, from, to, out));
  }

  /** Mean of all rows over columns [from, to), in the calling thread. */
  public static void mean(float[][] rows, int from, int to, float[] out) {
    mean(rows, from, to - from, out, from);
  }

  /**
   * Mean of the finite values of each of the columns [from, to), in the calling thread; {@code
   * none} where there are none.
   */
  public static void meanOfFinite(float[][] rows, int from, int to, float none, float[] out) {
    meanOfFinite(rows, from, to - from, none, out, from);
  }

  /** Mean of the finite values over {@code length} columns, to {@code out} from {@code at} on. */
  static void meanOfFinite(float[][] rows, int from, int length, float none, float[] out, int at) {
    mean(rows, from, length, out, at);
    if (Vectors.allFinite(out, at, at + length)) {
      return;
    }
    // Rows with nothing finite here cost more to skip at every coordinate than once
    float[][] some =
        Arrays.stream(rows)
            .filter(row -> anyFinite(row, from, from + length))
            .toArray(float[][]::new);
    if (some.length == 0) {
      Arrays.fill(out, at, at + length, none);
      return;
    }
    mean(some, from, length, out, at);
    for (int k = 0; k < length; k++) {
      if (!Float.isFinite(out[at + k])) {
        out[at + k] = meanOfFinite(some, from + k, none);
      }
    }
  }

  /** Mean of all rows over {@code length} columns, to {@code out} from {@code at} on. */
  static void mean(float[][] rows, int from, int length, float[] out, int at) {
    Objects.checkFromIndexSize(at, length, out.length);
    sum(rows, from, length, out, at);
    divide(out, at, at + length, rows.length);
    if (!Vectors.allFinite(out, at, at + length)) {
      for (int k = 0; k < length; k++) {
        if (!Float.isFinite(out[at + k])) {
          out[at + k] = meanInDouble(rows, from + k);
        }
      }
    }
  }

  /** Elements [from, to) divided by n. */
  static void divide(float[] out, int from, int to, float n) {
    for (int i = from; i < to; i++) {
      out[i] /= n;
    }
  }

  /** Four rows at a time, which reads and writes out a quarter as often; the order stays. */
  private static void sum(float[][] rows, int from, int length, float[] out, int at) {
    Kernels kernels = Vectors.kernelsFor((long) length * rows.length);
    System.arraycopy(rows[0], from, out, at, length);
    int r = 1;
    for (; r + 4 <= rows.length; r += 4) {
      kernels.add(rows[r], rows[r + 1], rows[r + 2], rows[r + 3], from, out, at, length);
    }
    for (; r < rows.length; r++) {
      kernels.add(rows[r], from, out, at, length);
    }
  }

  private static float meanOfFinite(float[][] rows, int column, float none) {
    float sum = 0;
    double wide = 0;
    int count = 0;
    for (float[] row : rows) {
      if (Float.isFinite(row[column])) {
        sum += row[column];
        wide += row[column];
        count++;
      }
    }
    return count == 0 ? none : Float.isFinite(sum) ? sum / count : (float) (wide / count);
  }

  static boolean anyFinite(float[] row, int from, int to) {
    for (int i = from; i < to; i++) {
      if (Float.isFinite(row[i])) {
        return true;
      }
    }
    return false;
  }

  private static float meanInDouble(float[][] rows, int column) {
    double sum = 0;
    for (float[] row : rows) {
      sum += row[column];
    }
    return (float) (sum / rows.length);
  }
}
