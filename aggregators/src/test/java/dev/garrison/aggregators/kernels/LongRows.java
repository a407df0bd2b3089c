package dev.garrison.aggregators.kernels;

import java.util.SplittableRandom;

/** Kinds of rows whose largest entries are found in different ways. */
enum LongRows {
  NORMAL,
  HALF_ZEROS,
  RISING,
  SIGNS,
  /** Two sizes, of which the sample brackets one: more entries than there is room for. */
  TWO_SIZES,
  /** Each size comes some dozen times. */
  ROUNDED,
  /** Any bits, so a few are NaN of several kinds, and some subnormal. */
  ANY_BITS,
  /** A tenth is infinite, and a tenth NaN with any bits. */
  NOT_FINITE;

  float[] row(long seed, int d) {
    SplittableRandom random = new SplittableRandom(seed);
    float[] row = new float[d];
    for (int c = 0; c < d; c++) {
      float normal = (float) random.nextGaussian();
      row[c] =
          switch (this) {
            case NORMAL -> normal;
            case HALF_ZEROS -> random.nextBoolean() ? normal : 0 * normal;
            case RISING -> Math.copySign(c, normal);
            case SIGNS -> Math.signum(normal);
            case TWO_SIZES -> c % 2 + 1;
            case ROUNDED -> Math.round(500 * normal);
            case ANY_BITS -> Float.intBitsToFloat(random.nextInt());
            case NOT_FINITE ->
                c % 10 > 1
                    ? normal
                    : Float.intBitsToFloat(0x7f80_0000 | (c % 10 * random.nextInt()));
          };
    }
    return row;
  }
}
