package dev.garrison.results.figures;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.font.FontRenderContext;
import java.awt.geom.Rectangle2D;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.AxisSpace;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.ValueMarker;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.data.xy.YIntervalSeriesCollection;

/** One chart of a figure. */
public final class Panel {
  private static final int TITLE = 15;
  private static final int LABEL = 13;
  private static final int TICK = 12;

  /** What is below the x axis, about. */
  private static final int BELOW = 55;

  private final JFreeChart chart;

  /**
   * @param title above it; may be empty
   * @param curves with their names in the legend
   */
  public Panel(String title, ValueAxis x, ValueAxis y, YIntervalSeriesCollection curves) {
    XYPlot plot = new XYPlot(curves, x, y, new CurveRenderer(curves.getSeriesCount()));
    plot.setAxisOffset(RectangleInsets.ZERO_INSETS);
    plot.setBackgroundPaint(null);
    plot.setOutlineVisible(false);
    plot.setDomainGridlinesVisible(false);
    plot.setRangeGridlinePaint(Look.GRID);
    plot.setRangeGridlineStroke(Look.dashed(1, 1, 0));
    style(x);
    style(y);
    y.setTickMarksVisible(false);
    // As much room between numbers as these say, at least
    x.setTickLabelInsets(new RectangleInsets(2, 12, 2, 12));
    y.setTickLabelInsets(new RectangleInsets(9, 4, 9, 5));
    chart = new JFreeChart(title.isEmpty() ? null : title, Look.bold(TITLE), plot, false);
    chart.setBackgroundPaint(null);
    chart.setPadding(new RectangleInsets(4, 4, 8, 16));
  }

  static void style(ValueAxis axis) {
    axis.setLabelFont(Look.font(LABEL));
    axis.setTickLabelFont(Look.font(TICK));
    axis.setTickLabelPaint(Color.BLACK);
    axis.setAxisLinePaint(Look.GREY);
    axis.setTickMarkPaint(Look.GREY);
    axis.setTickMarkOutsideLength(5);
  }

  /** A dashed line from the bottom to the top, where something happened. */
  public void mark(long x, Color colour) {
    plot().addDomainMarker(new ValueMarker((double) x, colour, Look.dashed(1.5f, 6, 4)));
  }

  /** Takes less room for the title and between the numbers, as a small panel must. */
  void tighten() {
    if (chart.getTitle() != null) {
      chart.getTitle().setFont(Look.font(LABEL));
    }
    chart.setPadding(new RectangleInsets(2, 0, 0, 8));
    plot().setInsets(new RectangleInsets(6, 0, 2, 8));
    plot().getDomainAxis().setTickLabelInsets(new RectangleInsets(2, 6, 0, 6));
    plot().getRangeAxis().setTickLabelInsets(new RectangleInsets(4, 1, 4, 4));
  }

  /** Makes the label of the y axis smaller where it would be cut off. */
  void fit(double height) {
    ValueAxis y = plot().getRangeAxis();

    double share = Math.min(1, (height - BELOW) / labelLength());
    y.setLabelFont(Look.font(LABEL).deriveFont((float) (LABEL * share)));
  }

  /** Returns the height from which {@link #fit} leaves the label as it is. */
  double heightForLabel() {
    return labelLength() + BELOW;
  }

  private double labelLength() {
    return Look.font(LABEL)
        .getStringBounds(plot().getRangeAxis().getLabel(), new FontRenderContext(null, true, true))
        .getWidth();
  }

  /** Room that numbers and label of the y axis need. */
  double beside(Graphics2D g, Rectangle2D cell) {
    return plot().getRangeAxis().reserveSpace(g, plot(), cell, RectangleEdge.LEFT, null).getLeft();
  }

  /**
   * Makes that room wider.
   *
   * @param more between numbers and label
   * @param all that is beside the axis then
   */
  void widen(double more, double all) {
    RectangleInsets now = plot().getRangeAxis().getTickLabelInsets();
    plot()
        .getRangeAxis()
        .setTickLabelInsets(
            new RectangleInsets(
                now.getTop(), now.getLeft() + more, now.getBottom(), now.getRight()));
    AxisSpace space = new AxisSpace();
    space.setLeft(all);
    plot().setFixedRangeAxisSpace(space);
    if (chart.getTitle() != null) {
      chart.getTitle().setPadding(0, all, 6, 0);
    }
  }

  JFreeChart chart() {
    return chart;
  }

  XYPlot plot() {
    return chart.getXYPlot();
  }
}
