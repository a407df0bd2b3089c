package dev.garrison.aggregators.kernels;

import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Finds the entries of greatest absolute value, by radix selection. Four readings of the vector.
 * Any thread.
 */
public final class LargestValues {
  private static final int BITS = 11;
  private static final int DIGITS = 1 << BITS;

  /** The k largest are all above this size, and the first {@code ties} of it. */
  private record Cut(int size, int ties) {}

  private LargestValues() {}

  /**
   * Reports the k largest entries by rising index. Ties: the lower index. NaN is larger than any
   * number.
   *
   * @param k from 0 to the vector's length
   */
  public static void find(float[] values, int k, IntConsumer index) {
    Cut cut = cut(values, k);
    int left = cut.ties;
    for (int c = 0; c < values.length; c++) {
      int size = size(values[c]);
      if (size > cut.size || (size == cut.size && left-- > 0)) {
        index.accept(c);
      }
    }
  }

  /** Sets all entries to 0 that {@link #find} would not report. */
  public static void keep(float[] values, int k) {
    Cut cut = cut(values, k);
    int left = cut.ties;
    for (int c = 0; c < values.length; c++) {
      int size = size(values[c]);
      if (size != cut.size || left-- <= 0) {
        // A mask, since no processor predicts which entries are large
        values[c] =
            Float.intBitsToFloat(Float.floatToRawIntBits(values[c]) & ((cut.size - size) >> 31));
      }
    }
  }

  private static Cut cut(float[] values, int k) {
    if (k == 0) {
      return new Cut(Integer.MAX_VALUE, 0);
    }
    int threshold = 0;
    int known = 0;
    int left = k;
    int[] counts = new int[DIGITS];
    for (int shift : new int[] {31 - BITS, 31 - 2 * BITS, 0}) {
      Arrays.fill(counts, 0);
      for (float value : values) {
        int size = size(value);
        if ((size & known) == threshold) {
          counts[(size >>> shift) & (DIGITS - 1)]++;
        }
      }
      int digit = DIGITS - 1;
      while (counts[digit] < left) {
        left -= counts[digit--];
      }
      threshold |= digit << shift;
      known |= (DIGITS - 1) << shift;
    }
    return new Cut(threshold, left);
  }

  private static int size(float value) {
    return Float.floatToIntBits(value) & Integer.MAX_VALUE;
  }
}
