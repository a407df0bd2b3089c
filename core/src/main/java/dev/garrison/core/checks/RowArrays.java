package dev.garrison.core.checks;

import com.google.common.primitives.Floats;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Copies and compares the rows of a checked call. */
final class RowArrays {
  /** The share of the largest value by which parallel sums or a warm-started solver may differ. */
  private static final double TOLERANCE = 1e-3;

  private static final int SAMPLES_PER_ROW = 1024;

  private RowArrays() {}

  static float[][] copy(float[][] rows) {
    return Arrays.stream(rows).map(float[]::clone).toArray(float[][]::new);
  }

  /** Returns new rows of the same lengths. */
  static float[][] filledLike(float[][] rows, float value) {
    float[][] filled = new float[rows.length][];
    for (int i = 0; i < rows.length; i++) {
      filled[i] = new float[rows[i].length];
      Arrays.fill(filled[i], value);
    }
    return filled;
  }

  /** Returns whether a value has the bits of the given NaN, apart from its sign. */
  static boolean containsNan(float[][] rows, float nan) {
    int wanted = Float.floatToRawIntBits(nan);
    for (float[] row : rows) {
      for (float value : row) {
        if ((Float.floatToRawIntBits(value) & Integer.MAX_VALUE) == wanted) {
          return true;
        }
      }
    }
    return false;
  }

  static long size(float[][] rows) {
    return Arrays.stream(rows).mapToLong(row -> row.length).sum();
  }

  static boolean contains(float[][] rows, float wanted) {
    for (float[] row : rows) {
      if (Floats.contains(row, wanted)) {
        return true;
      }
    }
    return false;
  }

  /** Hashes evenly spaced values of each row. */
  static long sampleHash(float[][] rows) {
    long hash = 0;
    for (float[] row : rows) {
      for (int j = row.length - 1; j >= 0; j -= 1 + row.length / SAMPLES_PER_ROW) {
        hash = 1_000_003 * hash + Float.floatToIntBits(row[j]);
      }
    }
    return hash;
  }

  /** Returns whether two results are equal up to rounding. */
  static boolean areClose(float[][] first, float[][] second) {
    return first.length == second.length
        && IntStream.range(0, first.length).allMatch(i -> areClose(first[i], second[i]));
  }

  private static boolean areClose(float[] first, float[] second) {
    if (first.length != second.length) {
      return false;
    }
    double largest = 0;
    double difference = 0;
    for (int j = 0; j < first.length; j++) {
      if (Float.isFinite(first[j])) {
        largest = Math.max(largest, Math.abs(first[j]));
      }
      if (Float.compare(first[j], second[j]) != 0) {
        difference = Math.max(difference, Math.abs((double) first[j] - second[j]));
      }
    }
    return difference <= TOLERANCE * largest;
  }
}
