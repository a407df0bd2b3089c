package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * The implementation chosen for this JVM against the scalar one, to the bit. The build runs this
 * with and without the vector module and with narrower vectors.
 */
class VectorsTest {
  private static final int[] LENGTHS = {0, 1, 3, 4, 7, 8, 15, 16, 17, 31, 32, 33, 63, 64, 100, 511};
  private static final float[] SPECIAL = {
    0f,
    -0f,
    1f,
    -1f,
    Float.MIN_VALUE,
    -Float.MIN_VALUE,
    Float.MIN_NORMAL,
    Float.MAX_VALUE,
    -Float.MAX_VALUE,
    Float.POSITIVE_INFINITY,
    Float.NEGATIVE_INFINITY,
    Float.NaN,
    1e19f,
    1e-23f
  };

  private final Kernels scalar = new ScalarKernels();
  private final Kernels chosen = Vectors.kernels();

  @Test
  void runsOnTheKernelThisBuildStepIsFor() {
    String expected = System.getProperty("garrison.expected-kernel");
    assertNotNull(expected, "set by the build: a regular expression for the kernel's name");
    assertTrue(
        Vectors.implementation().matches(expected),
        "expected " + expected + ", got " + Vectors.implementation());
  }

  @Test
  void squaredDistancesAreTheSameBits() {
    for (int length = 32; length <= 2048; length += length < 256 ? 32 : 448) {
      for (int offset = 0; offset < 3; offset++) {
        float[][] rows = new float[4][];
        Arrays.setAll(rows, i -> values(i, 2060, false));
        check(rows, offset, length);
        Arrays.setAll(rows, i -> values(i, 2060, true));
        check(rows, offset, length);
      }
    }
  }

  private void check(float[][] r, int from, int length) {
    float[] one = new float[Kernels.SCRATCH];
    float[] two = new float[Kernels.SCRATCH];
    scalar.squaredDistances(r[0], r[1], r[2], r[3], from, length, one);
    chosen.squaredDistances(r[0], r[1], r[2], r[3], from, length, two);
    for (int pair = 0; pair < 4; pair++) {
      float single =
          chosen.squaredDistance(r[pair / 2], from, r[2 + pair % 2], from, length, new float[128]);
      assertEquals(one[pair], two[pair], "length " + length);
      assertEquals(one[pair], single, "length " + length);
    }
  }

  @Test
  void productsAreTheSameBits() {
    SplittableRandom random = new SplittableRandom(7);
    for (int length = 16; length <= 512; length += 16) {
      double[][] rows = new double[4][length];
      for (double[] row : rows) {
        Arrays.setAll(row, k -> Math.scalb(2 * random.nextDouble() - 1, random.nextInt(40)));
      }
      double[] one = new double[4 * Kernels.WIDE_LANES];
      double[] two = new double[4 * Kernels.WIDE_LANES];
      scalar.products(rows[0], rows[1], rows[2], rows[3], length, one);
      chosen.products(rows[0], rows[1], rows[2], rows[3], length, two);
      for (int pair = 0; pair < 4; pair++) {
        double expected = 0;
        for (int k = 0; k < length; k++) {
          expected += rows[pair / 2][k] * rows[2 + pair % 2][k];
        }
        assertEquals(one[pair], two[pair], "seed 7, length " + length);
        // Terms up to 2^80, added in another order
        assertEquals(expected, one[pair], length * length * 0x1p80 * 0x1p-53);
      }
    }
  }

  @Test
  void elementwiseKernelsAreTheSameBits() {
    for (int length : LENGTHS) {
      for (boolean special : new boolean[] {false, true}) {
        float[] a = values(1, 520, special);
        float[] b = values(2, 520, special);
        float[] one = values(3, 520, special);
        float[] two = one.clone();
        scalar.add(a, 5, one, 3, length);
        chosen.add(a, 5, two, 3, length);
        assertArrayEquals(one, two, "add " + length);
        scalar.add(a, b, a, b, 3, one, 3, length);
        chosen.add(a, b, a, b, 3, two, 3, length);
        assertArrayEquals(one, two, "add four " + length);
        scalar.add(a, b, b, a, 4, one, 3, length);
        chosen.add(a, b, b, a, 4, two, 3, length);
        assertArrayEquals(one, two, "add four with an offset " + length);
        assertEquals(scalar.allFinite(a, 2, 2 + length), chosen.allFinite(a, 2, 2 + length));
      }
    }
  }

  @Test
  void sortingKernelsAreTheSameBits() {
    for (int length : LENGTHS) {
      for (boolean special : new boolean[] {false, true}) {
        int[][] one = keys(scalar, length, special);
        int[][] two = keys(chosen, length, special);
        assertArrayEquals(one, two, "encode " + length);
        float[] x = values(3, 520, false);
        float[] y = x.clone();
        scalar.decode(one[0], x, 7, length);
        chosen.decode(two[0], y, 7, length);
        assertArrayEquals(x, y, "decode " + length);
        scalar.addDecoded(one[1], x, 7, length);
        chosen.addDecoded(two[1], y, 7, length);
        assertArrayEquals(x, y, "addDecoded " + length);
        float[] centre = values(4, 520, special);
        scalar.keepNearer(x, one[1], centre, length);
        chosen.keepNearer(y, two[1], centre, length);
        assertArrayEquals(x, y, "keepNearer " + length);
      }
    }
  }

  private static int[][] keys(Kernels kernels, int length, boolean special) {
    int[][] keys = new int[2][520];
    kernels.encode(values(1, 520, special), 5, keys[0], length);
    kernels.encode(values(2, 520, special), 5, keys[1], length);
    return keys;
  }

  @Test
  void keysAreOrderedAsTheirValues() {
    float[] values = SPECIAL.clone();
    for (float a : values) {
      for (float b : values) {
        int keyA = Kernels.flip(Float.floatToRawIntBits(a));
        int keyB = Kernels.flip(Float.floatToRawIntBits(b));
        assertEquals(Float.compare(a, b), Integer.compare(keyA, keyB), a + " and " + b);
        assertEquals(a, Kernels.value(keyA));
      }
    }
  }

  @Test
  void findsTheOneElementThatIsNotFinite() {
    for (int length : LENGTHS) {
      float[] a = values(5, 520, false);
      assertTrue(Vectors.allFinite(a, 1, 1 + length));
      a[0] = Float.NaN;
      a[1 + length] = Float.NaN;
      assertTrue(Vectors.allFinite(a, 1, 1 + length), "outside of the range");
      for (int i = 1; i <= length; i++) {
        float kept = a[i];
        for (float bad :
            new float[] {Float.NaN, Float.POSITIVE_INFINITY, Float.NEGATIVE_INFINITY}) {
          a[i] = bad;
          assertFalse(Vectors.allFinite(a, 1, 1 + length), bad + " at " + i + " of " + length);
        }
        a[i] = kept;
      }
    }
  }

  @Test
  void squaredDistanceAgreesWithDouble() {
    for (int d : new int[] {1, 31, 32, 100, 2048, 2049, 10_000}) {
      float[] a = values(6, d, false);
      float[] b = values(7, d, false);
      double expected = 0;
      for (int c = 0; c < d; c++) {
        expected += ((double) a[c] - b[c]) * ((double) a[c] - b[c]);
      }
      // Three roundings per term, 64 + 5 additions of a float sum
      assertEquals(expected, Vectors.squaredDistance(a, b), 72 * 0x1p-24 * expected, "d=" + d);
    }
  }

  @Test
  void axpyAndScaleTouchTheirRangeOnly() {
    float[] y = {1, 1, 1, 1};
    Vectors.axpy(2, new float[] {5, 6, 7, 8}, y, 1, 3);
    assertArrayEquals(new float[] {1, 13, 15, 1}, y);
    Vectors.scale(3, y, y, 0, 2);
    assertArrayEquals(new float[] {3, 39, 15, 1}, y);
  }

  @Test
  void refusesRangesAndLengthsThatDoNotFit() {
    float[] a = new float[4];
    assertThrows(IndexOutOfBoundsException.class, () -> Vectors.allFinite(a, 2, 5));
    assertThrows(IndexOutOfBoundsException.class, () -> Vectors.scale(1, a, new float[3], 0, 4));
    Exception e =
        assertThrows(
            IllegalArgumentException.class, () -> Vectors.squaredDistance(a, new float[5]));
    assertEquals("expected vectors of equal length, got 4 and 5", e.getMessage());
  }

  /** Values of very different sizes, and special ones among them if wanted. */
  private static float[] values(long seed, int length, boolean special) {
    SplittableRandom random = new SplittableRandom(seed);
    float[] values = new float[length];
    for (int i = 0; i < length; i++) {
      values[i] =
          special && random.nextInt(8) == 0
              ? SPECIAL[random.nextInt(SPECIAL.length)]
              : (float) Math.scalb(random.nextDouble() - 0.5, random.nextInt(24) - 12);
    }
    return values;
  }

  @Test
  void conversionsAreCastsAndTouchTheirRangeOnly() {
    for (int length : LENGTHS) {
      float[] row = values(1, 520, true);
      double[] wide = new double[520];
      Vectors.widen(row, 5, wide, length);
      float[] expected = row.clone();
      for (int k = 0; k < wide.length; k++) {
        assertEquals(k < length ? row[5 + k] : 0, wide[k]);
        wide[k] *= 1.1;
        if (k < length) {
          expected[3 + k] = (float) wide[k];
        }
      }
      Vectors.narrow(wide, row, 3, length);
      assertArrayEquals(expected, row);
    }
  }
}
