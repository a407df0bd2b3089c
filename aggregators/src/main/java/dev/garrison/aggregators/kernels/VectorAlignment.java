package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.TileKernels.LINE;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * Finds where a cache line begins in an array. A vector of 512 bits that begins anywhere else
 * touches two lines, which halves the speed of the densest loops. With 256 bits, every other one
 * does, unless it begins at half a line. Java tells no addresses, and moves arrays, so this times a
 * few stores at each offset. A wrong answer costs only speed.
 */
final class VectorAlignment {
  private static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
  private static final int WIDTH = FLOATS.length();

  /** Floats in a page of memory. A store across two pages stands out most. */
  private static final int PAGE = 1024;

  private VectorAlignment() {}

  /** As {@link TileKernels#origin}. */
  static int origin(float[] scratch) {
    if (WIDTH < LINE / 2 || scratch.length < PAGE + LINE) {
      return 0;
    }
    fill(scratch, 0);
    int best = 0;
    long least = Long.MAX_VALUE;
    // Arrays begin at multiples of eight bytes
    for (int offset = 0; offset < WIDTH; offset += 2) {
      long start = System.nanoTime();
      fill(scratch, offset);
      long taken = System.nanoTime() - start;
      if (taken < least) {
        least = taken;
        best = offset;
      }
    }
    return best;
  }

  private static void fill(float[] scratch, int offset) {
    FloatVector zero = FloatVector.zero(FLOATS);
    for (int round = 0; round < 6; round++) {
      // Unrolled, or the loop itself would set the pace
      for (int k = 0; k < PAGE; k += 8 * WIDTH) {
        zero.intoArray(scratch, offset + k);
        zero.intoArray(scratch, offset + k + WIDTH);
        zero.intoArray(scratch, offset + k + 2 * WIDTH);
        zero.intoArray(scratch, offset + k + 3 * WIDTH);
        zero.intoArray(scratch, offset + k + 4 * WIDTH);
        zero.intoArray(scratch, offset + k + 5 * WIDTH);
        zero.intoArray(scratch, offset + k + 6 * WIDTH);
        zero.intoArray(scratch, offset + k + 7 * WIDTH);
      }
    }
  }
}
