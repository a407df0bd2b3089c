package dev.garrison.aggregators.algorithms;

import java.util.SplittableRandom;

/** Random orders that a seed decides on every machine. */
public final class Shuffles {
  private Shuffles() {}

  /** Shuffles {@code values[from, to)} in place. */
  public static void shuffle(int[] values, int from, int to, SplittableRandom random) {
    for (int last = to - 1; last > from; last--) {
      int other = random.nextInt(from, last + 1);
      int value = values[last];
      values[last] = values[other];
      values[other] = value;
    }
  }
}
