package dev.garrison.experiments.shards;

import dev.garrison.core.Seed;
import java.util.SplittableRandom;

/**
 * A seeded order of the numbers below a size, in constant memory: a Feistel network, which is
 * applied again until its result is below the size (cycle walking).
 */
record Permutation(int size, Seed seed) {
  private static final int ROUNDS = 6;

  int at(int position) {
    int half = Math.max(2, (Integer.SIZE - Integer.numberOfLeadingZeros(size) + 1) / 2);
    long mask = (1L << half) - 1;
    long value = position;
    do {
      for (int round = 0; round < ROUNDS; round++) {
        long right = value & mask;
        long noise = new SplittableRandom(seed.value() + right * ROUNDS + round).nextLong();
        value = (right << half) | (((value >> half) ^ noise) & mask);
      }
    } while (value >= size);
    return (int) value;
  }
}
