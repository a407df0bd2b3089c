package dev.garrison.aggregators.kernels;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.LongVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/**
 * With {@code jdk.incubator.vector}, for {@link VectorKernels}.
 *
 * <p>Bits become signs by shifts, which is a fifth faster than through a {@code VectorMask}.
 */
final class VectorSignKernels implements SignKernels {
  private static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
  private static final VectorSpecies<Integer> INTS = IntVector.SPECIES_PREFERRED;
  private static final VectorSpecies<Long> LONGS = LongVector.SPECIES_PREFERRED;
  private static final int WIDTH = INTS.length();
  private static final int WIDE_WIDTH = LONGS.length();
  private static final int SIGN = Integer.MIN_VALUE;

  /** By how much bit k of a lane's integer is shifted to become the sign in lane k. */
  private static final IntVector TO_SIGN = IntVector.fromArray(INTS, toSign(), 0);

  private static int[] toSign() {
    int[] shifts = new int[WIDTH];
    for (int lane = 0; lane < WIDTH; lane++) {
      shifts[lane] = Integer.SIZE - 1 - lane;
    }
    return shifts;
  }

  @Override
  public void pack(
      float[] row, int from, long[] negatives, long[] silent, int at, int words, long zeros) {
    for (int w = 0; w < words; w++) {
      long minus = 0;
      long plus = 0;
      for (int k = 0; k < Long.SIZE; k += WIDTH) {
        FloatVector x = FloatVector.fromArray(FLOATS, row, from + Long.SIZE * w + k);
        minus |= x.compare(VectorOperators.LT, 0f).toLong() << k;
        plus |= x.compare(VectorOperators.GT, 0f).toLong() << k;
      }
      negatives[at + w] = minus;
      silent[at + w] = ~(minus | plus) & zeros;
    }
  }

  @Override
  public void unpack(long[] negatives, long[] silent, int at, int words, float[] out, int to) {
    for (int w = 0; w < words; w++) {
      long minus = negatives[at + w];
      long none = silent[at + w];
      for (int k = 0; k < Long.SIZE; k += WIDTH) {
        IntVector mask =
            IntVector.broadcast(INTS, (int) (none >>> k))
                .lanewise(VectorOperators.LSHL, TO_SIGN)
                .lanewise(VectorOperators.ASHR, Integer.SIZE - 1);
        // −1, 1, or 0 where silent
        IntVector.broadcast(INTS, (int) (minus >>> k))
            .lanewise(VectorOperators.LSHL, TO_SIGN)
            .lanewise(VectorOperators.AND, SIGN)
            .lanewise(VectorOperators.OR, ONE)
            .lanewise(VectorOperators.AND_NOT, mask)
            .reinterpretAsFloats()
            .intoArray(out, to + Long.SIZE * w + k);
      }
    }
  }

  @Override
  public void apply(
      long[] negatives,
      long[] silent,
      int at,
      int words,
      float keep,
      float move,
      float[] x,
      int to) {
    for (int w = 0; w < words; w++) {
      long minus = negatives[at + w];
      long none = silent[at + w];
      for (int k = 0; k < Long.SIZE; k += WIDTH) {
        int i = to + Long.SIZE * w + k;
        IntVector mask =
            IntVector.broadcast(INTS, (int) (none >>> k))
                .lanewise(VectorOperators.LSHL, TO_SIGN)
                .lanewise(VectorOperators.ASHR, Integer.SIZE - 1);
        FloatVector step =
            IntVector.broadcast(INTS, (int) (minus >>> k))
                .lanewise(VectorOperators.LSHL, TO_SIGN)
                .lanewise(VectorOperators.AND, SIGN)
                .lanewise(VectorOperators.OR, ONE)
                .lanewise(VectorOperators.AND_NOT, mask)
                .reinterpretAsFloats()
                .mul(move);
        FloatVector.fromArray(FLOATS, x, i).mul(keep).sub(step).intoArray(x, i);
      }
    }
  }

  @Override
  public void carrySave(
      long[] sum, long[] a, int aFrom, long[] b, int bFrom, long[] carry, int words) {
    int w = 0;
    for (; w <= words - WIDE_WIDTH; w += WIDE_WIDTH) {
      LongVector x = LongVector.fromArray(LONGS, a, aFrom + w);
      LongVector y = LongVector.fromArray(LONGS, b, bFrom + w);
      LongVector s = LongVector.fromArray(LONGS, sum, w);
      LongVector one = x.lanewise(VectorOperators.XOR, y);
      x.lanewise(VectorOperators.AND, y)
          .lanewise(VectorOperators.OR, s.lanewise(VectorOperators.AND, one))
          .intoArray(carry, w);
      s.lanewise(VectorOperators.XOR, one).intoArray(sum, w);
    }
    for (; w < words; w++) {
      long x = a[aFrom + w];
      long y = b[bFrom + w];
      long one = x ^ y;
      carry[w] = x & y | sum[w] & one;
      sum[w] ^= one;
    }
  }

  @Override
  public void compare(long[] a, long[] b, long[] greater, long[] equal, int words) {
    int w = 0;
    for (; w <= words - WIDE_WIDTH; w += WIDE_WIDTH) {
      LongVector x = LongVector.fromArray(LONGS, a, w);
      LongVector y = LongVector.fromArray(LONGS, b, w);
      LongVector e = LongVector.fromArray(LONGS, equal, w);
      LongVector more = x.lanewise(VectorOperators.AND_NOT, y).lanewise(VectorOperators.AND, e);
      more.lanewise(VectorOperators.OR, LongVector.fromArray(LONGS, greater, w))
          .intoArray(greater, w);
      e.lanewise(VectorOperators.AND_NOT, x.lanewise(VectorOperators.XOR, y)).intoArray(equal, w);
    }
    for (; w < words; w++) {
      greater[w] |= equal[w] & a[w] & ~b[w];
      equal[w] &= ~(a[w] ^ b[w]);
    }
  }

  @Override
  public void without(long[] a, long[] b, int from, long[] out, int words) {
    int w = 0;
    for (; w <= words - WIDE_WIDTH; w += WIDE_WIDTH) {
      LongVector.fromArray(LONGS, a, from + w)
          .lanewise(VectorOperators.AND_NOT, LongVector.fromArray(LONGS, b, from + w))
          .intoArray(out, w);
    }
    for (; w < words; w++) {
      out[w] = a[from + w] & ~b[from + w];
    }
  }
}
