package dev.garrison.aggregators.space;

import java.util.Arrays;

/**
 * A vector of floats in some {@link RowSpace}. Two rows are equal if they are the same vector, so
 * that writing one writes the other. Any thread, but no two at once while one of them writes.
 */
public sealed interface Row permits HeapRow, DeviceRow {
  /** Wraps an array, without a copy. Every space takes such a row, and a device copies it. */
  static Row of(float[] values) {
    return new HeapRow(values);
  }

  /** Wraps each array. */
  static Row[] ofEach(float[]... rows) {
    Row[] wrapped = new Row[rows.length];
    Arrays.setAll(wrapped, i -> of(rows[i]));
    return wrapped;
  }

  /** Returns {@link #values} of each row. */
  static float[][] valuesOf(Row... rows) {
    float[][] values = new float[rows.length][];
    Arrays.setAll(values, i -> rows[i].values());
    return values;
  }

  /** Returns the space that holds it. */
  RowSpace space();

  /** Returns its length d. */
  int dimension();

  /**
   * Returns the values on the heap. Of a wrapped array, that is the array. Of a device's row, it is
   * a copy, which is made once for each content, and which nobody may write to.
   */
  float[] values();

  /** Writes the values to a row of the same length, in any space. Within a device, that is free. */
  void copyTo(Row target);
}
