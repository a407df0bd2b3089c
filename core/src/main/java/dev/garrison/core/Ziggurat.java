package dev.garrison.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import dev.garrison.core.files.UncheckedIo;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Draws normal numbers by McFarland's modified ziggurat method. Thread-safe.
 *
 * <p>Rectangular layers of equal area lie below the density, and most draws are a uniform point in
 * a layer. The others fall into the tail, or into an overhang between the layers and the curve.
 *
 * <p>The random bits are used in the same order as by {@code nextGaussian} of JDK 17, so that seeds
 * keep the results that they had there. Later JDKs sample the tail differently.
 */
public final class Ziggurat {
  private static final int SIZE = 256;
  private static final Ziggurat NORMAL = new Ziggurat("normal", x -> -0.5 * x * x, 1);
  private static final Ziggurat EXPONENTIAL = new Ziggurat("exponential", x -> -x, 0);

  /** The layers' widths from the bottom up. The last few are 0, and stand for the overhangs. */
  private final double[] widths = new double[SIZE];

  private final double[] heights = new double[SIZE];
  private final double[] probabilities = new double[SIZE];
  private final int[] aliases = new int[SIZE];
  private final DoubleUnaryOperator logDensity;
  private final double convexFrom;

  private Ziggurat(String name, DoubleUnaryOperator logDensity, double convexFrom) {
    this.logDensity = logDensity;
    this.convexFrom = convexFrom;
    List<String> lines = readLines("ziggurat-" + name + ".txt");
    for (int i = 0; i < SIZE; i++) {
      // The first line is a comment.
      List<String> row = Splitter.on(' ').splitToList(lines.get(i + 1));
      widths[i] = Double.parseDouble(row.get(0));
      probabilities[i] = Double.parseDouble(row.get(1));
      aliases[i] = Integer.parseInt(row.get(2));
      heights[i] = density(widths[i]);
    }
  }

  /** Returns a standard normal number. */
  public static double nextNormal(RandomGenerator random) {
    long bits = random.nextLong();
    double width = NORMAL.widths[index(bits)];
    if (width > 0) {
      return width * fraction(bits);
    }
    int overhang = NORMAL.chooseOverhang(random);
    double magnitude =
        overhang == 0
            ? sampleNormalTail(random)
            : NORMAL.sampleOverhang(overhang, bits & Long.MAX_VALUE, random);
    return bits < 0 ? -magnitude : magnitude;
  }

  /** Samples the tail by Marsaglia's rejection method. */
  private static double sampleNormalTail(RandomGenerator random) {
    double start = NORMAL.widths[0];
    double excess;
    do {
      excess = (1 / start) * sampleExponential(random);
    } while (sampleExponential(random) < 0.5 * excess * excess);
    return start + excess;
  }

  private static double sampleExponential(RandomGenerator random) {
    long bits = random.nextLong();
    double width = EXPONENTIAL.widths[index(bits)];
    if (width > 0) {
      return width * fraction(bits >>> 1);
    }
    int overhang = EXPONENTIAL.chooseOverhang(random);
    return overhang == 0
        ? EXPONENTIAL.widths[0] + sampleExponential(random)
        : EXPONENTIAL.sampleOverhang(overhang, bits >>> 1, random);
  }

  /** Chooses an overhang in proportion to its area, by the alias method. The tail has number 0. */
  private int chooseOverhang(RandomGenerator random) {
    long bits = random.nextLong();
    int i = index(bits);
    return (1 + fraction(bits)) / 2 < probabilities[i] ? i : aliases[i];
  }

  /** Draws points in the box around overhang i, and returns the x of the first below the curve. */
  private double sampleOverhang(int i, long firstBits, RandomGenerator random) {
    // A convex curve stays below the box's diagonal, so points above that are reflected.
    boolean reflect = widths[i] >= convexFrom;
    for (long u = firstBits; ; u = random.nextLong() >>> 1) {
      long v = random.nextLong() >>> 1;
      double x = interpolate(widths, i, reflect ? Math.min(u, v) : u);
      double y = interpolate(heights, i, reflect ? Math.max(u, v) : v);
      if (y <= density(x)) {
        return x;
      }
    }
  }

  private double density(double x) {
    return StrictMath.exp(logDensity.applyAsDouble(x));
  }

  private static double interpolate(double[] table, int i, long bits) {
    return table[i] + (table[i - 1] - table[i]) * fraction(bits);
  }

  private static double fraction(long bits) {
    return (double) bits * 0x1p-63;
  }

  private static int index(long bits) {
    return (int) bits & (SIZE - 1);
  }

  private static List<String> readLines(String resource) {
    return UncheckedIo.get(
        () -> Resources.readLines(Resources.getResource(Ziggurat.class, resource), UTF_8));
  }
}
