package dev.garrison.data.statistics;

import java.util.SplittableRandom;

/**
 * Random draws with the same bits on every machine and Java version: plain arithmetic and {@code
 * StrictMath}, nothing the platform may compute otherwise. Stateless, any thread.
 */
public final class Draws {
  private Draws() {}

  /** Uniform in [0, 1), 53 bits. */
  public static double uniform(SplittableRandom random) {
    return (random.nextLong() >>> 11) * 0x1.0p-53;
  }

  /** Standard normal. Polar method (Marsaglia and Bray 1964); its second value is not used. */
  public static double normal(SplittableRandom random) {
    while (true) {
      double x = 2 * uniform(random) - 1;
      double y = 2 * uniform(random) - 1;
      double square = x * x + y * y;
      if (square < 1 && square > 0) {
        return x * Math.sqrt(-2 * StrictMath.log(square) / square);
      }
    }
  }

  /**
   * Natural logarithm of a Gamma(shape, 1) variable. As a logarithm, because a small shape gives
   * values below the least double. Marsaglia and Tsang 2000; for shape &lt; 1 through Gamma(shape +
   * 1) · U^(1/shape).
   *
   * @param shape positive and finite
   */
  public static double logGamma(SplittableRandom random, double shape) {
    if (shape < 1) {
      double boost = StrictMath.log(1 - uniform(random)) / shape;
      return logGamma(random, shape + 1) + boost;
    }
    double d = shape - 1.0 / 3;
    double c = 1 / Math.sqrt(9 * d);
    while (true) {
      double x = normal(random);
      double v = 1 + c * x;
      double cube = v * v * v;
      if (v > 0
          && StrictMath.log(1 - uniform(random))
              < x * x / 2 + d * (1 - cube + StrictMath.log(cube))) {
        return StrictMath.log(d) + StrictMath.log(cube);
      }
    }
  }

  /** Puts an array into a random order, each as likely as another (Fisher and Yates). */
  public static void shuffle(int[] values, SplittableRandom random) {
    for (int i = values.length - 1; i > 0; i--) {
      int j = random.nextInt(i + 1);
      int swap = values[i];
      values[i] = values[j];
      values[j] = swap;
    }
  }
}
