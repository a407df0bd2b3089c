package dev.garrison.data.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrawsTest {
  private static final int DRAWS = 200_000;

  @Test
  void uniformFillsTheUnitInterval() {
    SplittableRandom random = new Seed(1).random();
    double[] draws = DoubleStream.generate(() -> Draws.uniform(random)).limit(DRAWS).toArray();
    assertTrue(Arrays.stream(draws).allMatch(u -> u >= 0 && u < 1));
    // Five standard errors of a mean of uniform numbers, sqrt(1/12/200000) = 0.00065 each.
    assertEquals(0.5, mean(draws), 0.0033);
  }

  @Test
  void normalHasTheMomentsOfTheStandardNormal() {
    SplittableRandom random = new Seed(2).random();
    double[] draws = DoubleStream.generate(() -> Draws.normal(random)).limit(DRAWS).toArray();
    // Five standard errors: 1, sqrt(2) and sqrt(96) over sqrt(200000).
    assertEquals(0, mean(draws), 0.0112);
    assertEquals(1, mean(Arrays.stream(draws).map(x -> x * x).toArray()), 0.0158);
    assertEquals(3, mean(Arrays.stream(draws).map(x -> x * x * x * x).toArray()), 0.11);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.2, 0.5, 1, 3.7, 50})
  void gammaHasMeanAndVarianceEqualToItsShape(double shape) {
    SplittableRandom random = new Seed(3).random();
    double[] draws =
        DoubleStream.generate(() -> StrictMath.exp(Draws.logGamma(random, shape)))
            .limit(DRAWS)
            .toArray();
    double mean = mean(draws);
    double variance = mean(Arrays.stream(draws).map(x -> (x - mean) * (x - mean)).toArray());
    // Five standard errors: variance k; fourth central moment 3k² + 6k, less the variance squared.
    assertEquals(shape, mean, 5 * Math.sqrt(shape / DRAWS));
    assertEquals(shape, variance, 5 * Math.sqrt((2 * shape * shape + 6 * shape) / DRAWS));
  }

  @Test
  void logGammaStaysFiniteWhereGammaVanishes() {
    SplittableRandom random = new Seed(4).random();
    double[] draws =
        DoubleStream.generate(() -> Draws.logGamma(random, 1e-6)).limit(1000).toArray();
    assertTrue(Arrays.stream(draws).allMatch(Double::isFinite));
    assertTrue(Arrays.stream(draws).anyMatch(x -> StrictMath.exp(x) == 0));
  }

  @Test
  void shuffleReachesAllOrdersEquallyOften() {
    SplittableRandom random = new Seed(5).random();
    int[] seen = new int[6];
    for (int i = 0; i < 60_000; i++) {
      int[] three = {0, 1, 2};
      Draws.shuffle(three, random);
      seen[2 * three[0] + (three[1] > three[2] ? 1 : 0)]++;
    }
    for (int count : seen) {
      // Five standard deviations of a binomial count, sqrt(60000 · 5/36) = 91.
      assertEquals(10_000, count, 457, Arrays.toString(seen));
    }
  }

  @Test
  void shuffleKeepsTheValues() {
    int[] values = IntStream.range(0, 100).toArray();
    Draws.shuffle(values, new Seed(6).random());
    Arrays.sort(values);
    assertEquals(Arrays.toString(IntStream.range(0, 100).toArray()), Arrays.toString(values));
  }

  private static double mean(double[] values) {
    return Arrays.stream(values).sum() / values.length;
  }
}
