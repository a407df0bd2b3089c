package dev.garrison.attacks;

import java.util.Arrays;
import java.util.BitSet;

/** The coordinates that clean training changes least. One thread at a time. */
final class NeurotoxinMask {
  private final BitSet blocked = new BitSet();
  private float[] sizes = {};

  /** Keeps so many coordinates of the least |g|. Ties go to the lower index, and NaN comes last. */
  void choose(float[] clean, int kept) {
    if (sizes.length != clean.length) {
      sizes = new float[clean.length];
      blocked.clear();
    }
    for (int k = 0; k < sizes.length; k++) {
      sizes[k] = Math.abs(clean[k]);
    }
    Arrays.sort(sizes);
    float limit = sizes[kept - 1];
    int ties = 1;
    while (ties < kept && Float.compare(sizes[kept - 1 - ties], limit) == 0) {
      ties++;
    }
    for (int k = 0; k < clean.length; k++) {
      int order = Float.compare(Math.abs(clean[k]), limit);
      blocked.set(k, order > 0 || (order == 0 && ties-- <= 0));
    }
  }

  /** Zeroes the other coordinates. */
  void apply(float[] gradient) {
    blocked.stream().forEach(k -> gradient[k] = 0);
  }
}
