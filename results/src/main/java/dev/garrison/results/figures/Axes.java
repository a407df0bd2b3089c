package dev.garrison.results.figures;

import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.Locale;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.NumberTickUnitSource;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.data.Range;
import org.jfree.data.xy.YIntervalSeriesCollection;

/** Creates axes with round numbers, and computes their ranges. */
public final class Axes {
  /** Ratio of values beyond which a linear axis would not show the small ones. */
  private static final double WIDE = 100;

  /** Free space at either end, as a share of the values' range. */
  private static final double MARGIN = 0.04;

  private static final double LEAST_PLAIN = 1e-4;
  private static final double MOST_PLAIN = 1e6;

  private Axes() {}

  /** An axis for steps or epochs. */
  public static ValueAxis counts(String label, Range range) {
    return linear(label, range, true);
  }

  /**
   * A linear axis.
   *
   * @param whole whether values are whole numbers only
   */
  public static ValueAxis linear(String label, Range range, boolean whole) {
    NumberAxis axis = new NumberAxis(label);
    axis.setRange(range);
    double greatest = Math.max(Math.abs(range.getLowerBound()), Math.abs(range.getUpperBound()));
    axis.setStandardTickUnits(new NumberTickUnitSource(whole, format(greatest)));
    return axis;
  }

  /** A logarithmic axis. */
  public static ValueAxis logarithmic(String label, Range values) {
    return new LogarithmicAxis(label, values.getLowerBound(), values.getUpperBound());
  }

  /** The range from 0 to the last step or epoch, or to 1 if there is none. */
  public static Range upTo(long last) {
    return new Range(0, Math.max(1, last));
  }

  /**
   * An axis for shares in percent.
   *
   * @param panels all panels that share this axis's range
   * @param x the visible range of x
   */
  public static ValueAxis percent(
      String label, Collection<YIntervalSeriesCollection> panels, Range x) {
    return linear(label, around(values(panels, x, 100), 100), false);
  }

  /**
   * An axis for losses. It is logarithmic if they differ greatly in size; its label then says so.
   *
   * @param panels all panels that share this axis's range
   * @param x the visible range of x
   * @param ceiling losses above this are not shown
   * @param logarithmic whether the axis is logarithmic even if the losses are close
   */
  public static ValueAxis loss(
      String label,
      Collection<YIntervalSeriesCollection> panels,
      Range x,
      double ceiling,
      boolean logarithmic) {
    Range values = values(panels, x, ceiling);
    double least = values.getLowerBound();
    return logarithmic || (least > 0 && values.getUpperBound() / least > WIDE)
        ? logarithmic(label + ", log scale", values)
        : linear(label, around(values, ceiling), false);
  }

  /**
   * Returns an axis for values of any sign and size. It is logarithmic only for positive values: on
   * request, or if great ones would hide the rest.
   */
  public static ValueAxis anyValues(
      String label, Collection<YIntervalSeriesCollection> panels, Range x, boolean logarithmic) {
    Range values = values(panels, x, Double.POSITIVE_INFINITY);
    double least = values.getLowerBound();
    // The means of a constant differ in their last bits, which no ticks could show.
    if (values.getLength() <= Math.max(Float.MIN_VALUE, Math.ulp(1f) * Math.abs(least))) {
      values = new Range(least, least);
    }
    boolean wide = values.getUpperBound() > WIDE * Math.max(1, least);
    return least > 0 && (logarithmic || wide)
        ? logarithmic(label + ", log scale", values)
        : linear(label, around(values, Double.POSITIVE_INFINITY), false);
  }

  /** Adds a margin to a range, but not above a ceiling, nor below 0 unless values are. */
  private static Range around(Range values, double ceiling) {
    double room =
        values.getLength() > 0
            ? MARGIN * values.getLength()
            : Math.max(1e-3, Math.abs(values.getLowerBound()) / 10);
    double floor = values.getLowerBound() < 0 ? Double.NEGATIVE_INFINITY : 0;
    return new Range(
        Math.max(floor, values.getLowerBound() - room),
        Math.min(ceiling, values.getUpperBound() + room));
  }

  /**
   * The range of y that curves and their bands cover.
   *
   * @param x the visible range of x
   * @param ceiling greater values count as this
   * @return 0 to 1 if there are no values
   */
  private static Range values(
      Collection<YIntervalSeriesCollection> panels, Range x, double ceiling) {
    DoubleSummaryStatistics all = new DoubleSummaryStatistics();
    for (YIntervalSeriesCollection curves : panels) {
      for (int series = 0; series < curves.getSeriesCount(); series++) {
        for (int item = 0; item < curves.getItemCount(series); item++) {
          if (x.contains(curves.getXValue(series, item))) {
            all.accept(Math.min(ceiling, curves.getStartYValue(series, item)));
            all.accept(Math.min(ceiling, curves.getEndYValue(series, item)));
          }
        }
      }
    }
    return all.getCount() == 0 ? new Range(0, 1) : new Range(all.getMin(), all.getMax());
  }

  /**
   * The least number of the form 1, 2 or 5 times a power of ten that is not below {@code wanted}.
   */
  public static double round(double wanted) {
    return new NumberTickUnitSource().getCeilingTickUnit(wanted).getSize();
  }

  /** A value in the format of the axes. */
  public static String text(double value) {
    return format(Math.abs(value)).format(value);
  }

  private static NumberFormat format(double size) {
    DecimalFormatSymbols symbols = DecimalFormatSymbols.getInstance(Locale.ROOT);
    symbols.setExponentSeparator("e");
    boolean plain = size == 0 || (size >= LEAST_PLAIN && size < MOST_PLAIN);
    return new DecimalFormat(plain ? "0.######" : "0.###E0", symbols);
  }
}
