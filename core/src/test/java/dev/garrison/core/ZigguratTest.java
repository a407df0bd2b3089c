package dev.garrison.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ZigguratTest {
  /** JDK 17 and 25 agree on the first 3,018,945 numbers of seed 1. */
  private static final int DRAWS = 5_000_000;

  @Test
  void portableNumbersAreThoseOfJdk17() {
    SplittableRandom random = new Seed(1).random();
    long floatHash = 0;
    long doubleHash = 0;
    for (int i = 0; i < DRAWS; i++) {
      double value = Ziggurat.nextNormal(random);
      floatHash = 31 * floatHash + Float.floatToIntBits((float) value);
      doubleHash = 31 * doubleHash + Double.doubleToLongBits(value);
    }
    assertEquals(5331033252113507257L, floatHash, "recorded with nextGaussian of JDK 17.0.15");
    assertEquals(-7118385161558704188L, doubleHash);
  }

  /** Runs rely on these too. JDK 17 and 25 agree on them, but a later JDK need not. */
  @Test
  void thisJdkDrawsUniformNumbersAndSumsStreamsLikeJdk17() {
    SplittableRandom random = new Seed(1).random();
    long hash = 0;
    for (int i = 0; i < 1000; i++) {
      double[] values = {
        random.nextInt(1_500_000_000),
        random.nextInt(64),
        random.nextInt(-5, 77),
        (double) random.nextLong(999_999_999_999L),
        random.nextBoolean() ? 1 : 0,
        random.nextDouble(),
        random.nextFloat(),
        random.nextFloat(-0.05f, 0.05f),
        random.ints(7, 0, 7).sum(),
        random.doubles(20).map(u -> 1 / (u - 0.5)).sum(),
        random.doubles(20).map(u -> 1 / (u - 0.5)).average().orElseThrow()
      };
      hash = 31 * hash + Arrays.hashCode(values);
    }
    assertEquals(1617870712869705902L, hash);
  }
}
