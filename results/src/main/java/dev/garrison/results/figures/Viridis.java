package dev.garrison.results.figures;

import java.awt.Color;
import java.util.stream.DoubleStream;
import org.jfree.chart.renderer.PaintScale;

/**
 * The colour map viridis, from dark blue to yellow. Its lightness increases evenly, so colour-blind
 * people can read it too, even in grey print (van der Walt and Smith, 2015). The middle colour is
 * at the median, unless that would exaggerate small differences.
 *
 * @param least the value with the first colour
 * @param greatest the value with the last colour
 * @param power exponent applied to a value's relative position between the two
 */
record Viridis(double least, double greatest, double power) implements PaintScale {
  private static final int[] STOPS = {
    0x440154, 0x482878, 0x3E4A89, 0x31688E, 0x26828E, 0x1F9E89, 0x35B779, 0x6DCD59, 0xB4DE2C,
    0xFDE725
  };

  private static final Color NOTHING = new Color(0xE0E0E0);
  private static final double MOST_POWER = 3;

  /** Least range of the colour map in percent, so that close values get similar colours. */
  private static final double LEAST_RANGE = 20;

  /** A colour map for values in percent. Ignores NaN, which stands for a missing value. */
  static Viridis of(DoubleStream values) {
    double[] sorted = values.filter(value -> !Double.isNaN(value)).sorted().toArray();
    if (sorted.length == 0) {
      return new Viridis(0, 100, 1);
    }
    double greatest = Math.max(LEAST_RANGE, Math.ceil(sorted[sorted.length - 1]));
    double least = Math.min(greatest - LEAST_RANGE, Math.floor(sorted[0]));
    double median = (sorted[sorted.length / 2] - least) / (greatest - least);
    double power = Math.log(0.5) / Math.log(Math.min(0.99, Math.max(0.01, median)));
    return new Viridis(least, greatest, Math.min(MOST_POWER, Math.max(1 / MOST_POWER, power)));
  }

  @Override
  public double getLowerBound() {
    return least;
  }

  @Override
  public double getUpperBound() {
    return greatest;
  }

  @Override
  public Color getPaint(double value) {
    if (Double.isNaN(value)) {
      return NOTHING;
    }
    double share = Math.min(1, Math.max(0, (value - least) / (greatest - least)));
    double place = Math.pow(share, power) * (STOPS.length - 1);
    int below = Math.min(STOPS.length - 2, (int) place);
    Color from = new Color(STOPS[below]);
    Color to = new Color(STOPS[below + 1]);
    double t = place - below;
    return new Color(
        mix(from.getRed(), to.getRed(), t),
        mix(from.getGreen(), to.getGreen(), t),
        mix(from.getBlue(), to.getBlue(), t));
  }

  private static int mix(int from, int to, double t) {
    return (int) Math.round(from + t * (to - from));
  }

  /** Black or white, whichever is more readable on a colour. */
  static Color textOn(Color colour) {
    double luminance =
        0.2126 * linear(colour.getRed())
            + 0.7152 * linear(colour.getGreen())
            + 0.0722 * linear(colour.getBlue());
    // At this luminance, black and white have equal contrast by WCAG 2
    return luminance > 0.179 ? Color.BLACK : Color.WHITE;
  }

  private static double linear(int channel) {
    return Math.pow(channel / 255.0, 2.2);
  }
}
