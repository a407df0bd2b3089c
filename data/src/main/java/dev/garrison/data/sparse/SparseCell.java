package dev.garrison.data.sparse;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;

/**
 * The inputs of one cell that are not zero. Immutable; the arrays must not be modified.
 *
 * @param indices ascending positions among the inputs of the cell's column
 * @param values the input at each of these positions
 */
@SuppressWarnings("ArrayRecordComponent")
public record SparseCell(int[] indices, float[] values) {
  /** The headers of this object and its arrays, and its share of a list. */
  private static final int OVERHEAD_BYTES = 88;

  /** Writes the values into a column's inputs, which begin at an offset and are all zero. */
  public void writeTo(float[] inputs, int offset) {
    for (int k = 0; k < indices.length; k++) {
      inputs[offset + indices[k]] = values[k];
    }
  }

  /**
   * Returns a whole number that is equal for equal cells, or NaN for an empty cell. It stands for
   * the cell among a row's raw values, where splits and the checks for leaks compare it.
   */
  public double digest() {
    Hasher hasher = Hashing.murmur3_128().newHasher();
    for (int k = 0; k < indices.length; k++) {
      hasher.putInt(indices[k]).putFloat(values[k]);
    }
    return indices.length == 0 ? Double.NaN : (double) (hasher.hash().asLong() >>> 11);
  }

  /** Returns an estimate of its size on the heap. */
  public long heapBytes() {
    return OVERHEAD_BYTES + (long) (Integer.BYTES + Float.BYTES) * indices.length;
  }
}
