package dev.garrison.results.figures;

import java.util.DoubleSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import org.jfree.data.xy.YIntervalSeries;

/** Combines several values at each x into one curve: their mean and range. */
public final class Means {
  private final TreeMap<Double, DoubleSummaryStatistics> places = new TreeMap<>();

  /** Adds a value. */
  public void add(double x, double y) {
    places.computeIfAbsent(x, place -> new DoubleSummaryStatistics()).accept(y);
  }

  /**
   * The curve. It has a gap between points that are far apart, since a line would suggest values
   * that were not measured.
   *
   * @param name the name in the legend
   * @param widest greatest distance in x that a line bridges
   */
  public YIntervalSeries curve(String name, double widest) {
    YIntervalSeries curve = new YIntervalSeries(name);
    Map.Entry<Double, DoubleSummaryStatistics> before = null;
    for (Map.Entry<Double, DoubleSummaryStatistics> place : places.entrySet()) {
      if (before != null && place.getKey() - before.getKey() > widest) {
        gap(curve, before);
        gap(curve, place);
      }
      DoubleSummaryStatistics values = place.getValue();
      curve.add(place.getKey(), values.getAverage(), values.getMin(), values.getMax());
      before = place;
    }
    return curve;
  }

  /** Interrupts the line; the band continues with zero height. */
  private static void gap(YIntervalSeries curve, Map.Entry<Double, DoubleSummaryStatistics> place) {
    double mean = place.getValue().getAverage();
    curve.add(place.getKey(), Double.NaN, mean, mean);
  }
}
