package dev.garrison.aggregators.kernels;

import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Finds the entries of greatest absolute value, by radix selection. Five readings of the vector.
 * Any thread.
 */
public final class LargestValues {
  private static final int DIGITS = 256;

  private LargestValues() {}

  /**
   * Reports the k largest entries by rising index. Ties: the lower index. NaN is larger than any
   * number.
   *
   * @param k from 0 to the vector's length
   */
  public static void find(float[] values, int k, IntConsumer index) {
    if (k == 0) {
      return;
    }
    int threshold = 0;
    int known = 0;
    int left = k;
    int[] counts = new int[DIGITS];
    for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
      Arrays.fill(counts, 0);
      for (float value : values) {
        int size = size(value);
        if ((size & known) == threshold) {
          counts[(size >>> shift) % DIGITS]++;
        }
      }
      int digit = DIGITS - 1;
      while (counts[digit] < left) {
        left -= counts[digit--];
      }
      threshold |= digit << shift;
      known |= (DIGITS - 1) << shift;
    }
    for (int c = 0; c < values.length; c++) {
      int size = size(values[c]);
      if (size > threshold || (size == threshold && left-- > 0)) {
        index.accept(c);
      }
    }
  }

  private static int size(float value) {
    return Float.floatToIntBits(value) & Integer.MAX_VALUE;
  }
}
