package dev.garrison.results.figures;

import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import org.jfree.chart.axis.AxisState;
import org.jfree.chart.axis.LogAxis;
import org.jfree.chart.axis.NumberTick;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.TextAnchor;
import org.jfree.data.Range;

/** A logarithmic axis with round numbers: powers of ten, and 2 and 5 times these if it is short. */
final class LogarithmicAxis extends LogAxis {
  private static final long serialVersionUID = 1;

  private static final double MARGIN = 1.15;
  private static final double SHORT = 2.5;
  private static final double MOST_POWERS = 8;

  /**
   * Lower end of the axis as a share of the greatest value, if the least value has no logarithm.
   */
  private static final double SMALL = 1e-4;

  LogarithmicAxis(String label, double least, double greatest) {
    super(label);
    double top = greatest > 0 ? greatest : 1;
    setRange(new Range((least > 0 ? least : SMALL * top) / MARGIN, top * MARGIN));
  }

  /** Places values without a logarithm far below the axis. */
  @Override
  public double calculateLog(double value) {
    return super.calculateLog(Math.max(value, SMALL * getLowerBound()));
  }

  @Override
  @SuppressWarnings("rawtypes")
  public List refreshTicks(Graphics2D g, AxisState state, Rectangle2D area, RectangleEdge edge) {
    double powers = Math.log10(getUpperBound() / getLowerBound());
    int step = (int) Math.ceil(powers / MOST_POWERS);
    List<NumberTick> ticks = new ArrayList<>();
    TextAnchor anchor =
        RectangleEdge.isLeftOrRight(edge) ? TextAnchor.CENTER_RIGHT : TextAnchor.TOP_CENTER;
    int first = Math.floorDiv((int) Math.floor(Math.log10(getLowerBound())), step) * step;
    for (int power = first; power <= Math.log10(getUpperBound()); power += step) {
      for (int factor : powers > SHORT ? new int[] {1} : new int[] {1, 2, 5}) {
        double value = Double.parseDouble(factor + "e" + power);
        if (getRange().contains(value)) {
          ticks.add(new NumberTick(value, Axes.text(value), anchor, TextAnchor.CENTER, 0));
        }
      }
    }
    return ticks;
  }
}
