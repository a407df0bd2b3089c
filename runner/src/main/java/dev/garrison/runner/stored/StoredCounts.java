package dev.garrison.runner.stored;

import com.google.common.base.Preconditions;
import com.google.common.primitives.Longs;

/** Holds counts below 2^48 exactly in a checkpoint, which has only floats: two for each. */
public final class StoredCounts {
  private static final int BITS = 24;

  private StoredCounts() {}

  /** The counts of some arrays, one after the other. */
  public static float[] of(long[]... arrays) {
    long[] counts = Longs.concat(arrays);
    float[] stored = new float[2 * counts.length];
    for (int i = 0; i < counts.length; i++) {
      stored[2 * i] = (float) (counts[i] >> BITS);
      stored[2 * i + 1] = (float) (counts[i] % (1 << BITS));
    }
    return stored;
  }

  /** Fills the arrays again; throws IllegalArgumentException if their lengths are others. */
  public static void read(float[] stored, long[]... arrays) {
    Preconditions.checkArgument(
        stored.length == 2 * Longs.concat(arrays).length, "it counts other workers");
    int at = 0;
    for (long[] counts : arrays) {
      for (int i = 0; i < counts.length; i++, at += 2) {
        counts[i] = ((long) stored[at] << BITS) + (long) stored[at + 1];
      }
    }
  }
}
