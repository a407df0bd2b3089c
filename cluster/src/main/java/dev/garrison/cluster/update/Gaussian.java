package dev.garrison.cluster.update;

import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Standard normal numbers by the ziggurat method, with the same bits on every JDK, which its own
 * nextGaussian does not promise. Layer and position come from separate bits.
 *
 * <p>Source: Marsaglia and Tsang 2000, The Ziggurat Method for Generating Random Variables.
 */
final class Gaussian {
  private static final int LAYERS = 256;

  /** Where the tail begins, and the area of each layer under exp(−x²/2). */
  private static final double TAIL = 3.654152885361009;

  private static final double AREA = 0.004928673233974658;

  /** The layers' widths from the bottom up, then 0. The first includes the tail's area. */
  private static final double[] WIDTH = widths();

  private static final double[] HEIGHT = Arrays.stream(WIDTH).map(Gaussian::density).toArray();

  private Gaussian() {}

  private static double[] widths() {
    double[] x = new double[LAYERS + 1];
    x[0] = AREA / density(TAIL);
    x[1] = TAIL;
    for (int i = 1; i + 1 < LAYERS; i++) {
      x[i + 1] = Math.sqrt(-2 * StrictMath.log(AREA / x[i] + density(x[i])));
    }
    return x;
  }

  private static double density(double x) {
    return StrictMath.exp(-x * x / 2);
  }

  static double next(RandomGenerator random) {
    long bits = random.nextLong();
    int layer = (int) bits & (LAYERS - 1);
    double x = (bits >> 11) * 0x1p-52 * WIDTH[layer];
    return Math.abs(x) < WIDTH[layer + 1] ? x : atEdge(random, layer, x);
  }

  private static double atEdge(RandomGenerator random, int layer, double x) {
    if (layer > 0) {
      double y = HEIGHT[layer] + uniform(random) * (HEIGHT[layer + 1] - HEIGHT[layer]);
      return y < density(x) ? x : next(random);
    }
    double beyond;
    do {
      beyond = -StrictMath.log(uniform(random)) / TAIL;
    } while (-2 * StrictMath.log(uniform(random)) < beyond * beyond);
    return Math.copySign(TAIL + beyond, x);
  }

  /** A uniform number in (0, 1]. */
  static double uniform(RandomGenerator random) {
    return ((random.nextLong() >>> 11) + 1) * 0x1p-53;
  }
}
