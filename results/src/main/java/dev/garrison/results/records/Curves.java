package dev.garrison.results.records;

import com.google.common.collect.ImmutableList;
import dev.garrison.results.figures.Axes;
import dev.garrison.results.figures.Means;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jfree.data.xy.YIntervalSeries;

/** Prepares many noisy points for plotting. Any thread. */
public final class Curves {
  /** Approximate number of points in a curve of training batches. */
  private static final int MOST_POINTS = 100;

  /**
   * Widest gap within a curve, as a share of the steps: evaluations at every tenth of a run are
   * still connected.
   */
  private static final double WIDEST_GAP = 0.125;

  /** Losses above this many times the first loss are not shown. */
  private static final double BLOWN_UP = 3;

  /** Where hidden points are drawn, as a multiple of the ceiling. */
  private static final double OUT = 1000;

  private Curves() {}

  /** The points whose values are finite. */
  public static ImmutableList<Point> finite(List<Point> points) {
    return points.stream()
        .filter(point -> Double.isFinite(point.value()))
        .collect(ImmutableList.toImmutableList());
  }

  /** Converts shares to percent. */
  public static ImmutableList<Point> percent(List<Point> shares) {
    return shares.stream()
        .map(point -> new Point(point.step(), 100 * point.value()))
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * The number of consecutive steps that one point of a curve of training batches represents.
   *
   * @param last the last step of the plot
   */
  public static long stretch(long last) {
    return Math.max(1, last / MOST_POINTS);
  }

  /**
   * Averages the points over stretches of steps. The stretches are the same for every run.
   *
   * @param width number of steps in a stretch
   */
  public static ImmutableList<Point> binned(List<Point> points, long width) {
    return points.stream()
        .collect(
            Collectors.groupingBy(
                point -> middle(point.step(), width),
                TreeMap::new,
                Collectors.averagingDouble(Point::value)))
        .entrySet()
        .stream()
        .map(bin -> new Point(bin.getKey(), bin.getValue()))
        .collect(ImmutableList.toImmutableList());
  }

  /** The middle of the stretch that contains a step. */
  static long middle(long step, long width) {
    return step / width * width + (width - 1) / 2;
  }

  /** A curve with a gap wherever there are no values for a long stretch. */
  public static YIntervalSeries curve(String name, Means means, long last) {
    return means.curve(name, WIDEST_GAP * last);
  }

  /**
   * The same, but points at a regular interval are connected however few they are.
   *
   * @param points those behind the means, in the order of their steps
   */
  static YIntervalSeries curve(String name, Means means, long last, List<Point> points) {
    double widest = WIDEST_GAP * last;
    for (int k = 2; k < points.size(); k++) {
      long interval = points.get(k).step() - points.get(k - 1).step();
      if (interval == points.get(k - 1).step() - points.get(k - 2).step()) {
        widest = Math.max(widest, (double) interval);
      }
    }
    return means.curve(name, widest);
  }

  /**
   * The greatest loss to show: the losses of a diverging model would flatten everything else.
   *
   * @param curves of losses
   * @return a round number; infinite if all losses can be shown
   */
  public static double ceiling(Collection<? extends List<Point>> curves) {
    double first =
        curves.stream()
            .filter(curve -> !curve.isEmpty())
            .mapToDouble(curve -> curve.get(0).value())
            .max()
            .orElse(0);
    double usual = first > 0 ? Axes.round(BLOWN_UP * first) : Double.POSITIVE_INFINITY;
    boolean exceeded =
        curves.stream().flatMap(List::stream).anyMatch(point -> point.value() > usual);
    return exceeded ? usual : Double.POSITIVE_INFINITY;
  }

  /** Moves the points above a ceiling far outside an axis that ends there. */
  public static ImmutableList<Point> below(double ceiling, List<Point> points) {
    return points.stream()
        .map(point -> point.value() > ceiling ? new Point(point.step(), OUT * ceiling) : point)
        .collect(ImmutableList.toImmutableList());
  }
}
