package dev.garrison.data.sparse;

import java.util.Arrays;

/**
 * A sparse vector as a table holds it. Immutable; the arrays must not be modified.
 *
 * @param indices the ascending positions of the elements that are not zero
 */
@SuppressWarnings("ArrayRecordComponent")
public record VectorCell(int size, int[] indices, double[] values) {
  /**
   * Returns a short text that is equal for equal vectors, by which a table's checks compare cells.
   */
  @Override
  public String toString() {
    return "vector " + Arrays.hashCode(indices) + " " + Arrays.hashCode(values);
  }
}
