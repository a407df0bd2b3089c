package dev.garrison.results.figures;

import java.awt.Graphics2D;
import java.awt.Shape;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.stream.IntStream;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.entity.EntityCollection;
import org.jfree.chart.plot.CrosshairState;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.DeviationRenderer;
import org.jfree.chart.renderer.xy.XYItemRendererState;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.data.xy.IntervalXYDataset;
import org.jfree.data.xy.XYDataset;

/** Draws lines with evenly spaced markers, and a band for the range of the values. */
final class CurveRenderer extends DeviationRenderer {
  private static final long serialVersionUID = 1;

  private static final double BETWEEN_MARKERS = 32;
  private static final double MARKER_ROOM = 6;
  private static final double LEGEND_LINE = 18;
  private static final float BAND = 0.18f;

  /** Whether the series that is being drawn has a band. A pass draws one series at a time. */
  private boolean hasBand;

  CurveRenderer(int curves) {
    setAlpha(BAND);
    setDrawOutlines(false);
    setLegendLine(new Line2D.Double(-LEGEND_LINE, 0, LEGEND_LINE, 0));
    for (int i = 0; i < curves; i++) {
      setSeriesPaint(i, Look.colour(i));
      setSeriesFillPaint(i, Look.colour(i));
      setSeriesStroke(i, Look.line(i));
      setSeriesShape(i, Look.marker(i));
    }
  }

  @Override
  public void drawItem(
      Graphics2D g,
      XYItemRendererState state,
      Rectangle2D area,
      PlotRenderingInfo info,
      XYPlot plot,
      ValueAxis x,
      ValueAxis y,
      XYDataset data,
      int series,
      int item,
      CrosshairState crosshair,
      int pass) {
    // The first pass draws the band
    if (pass == 0 && item == state.getFirstItemIndex()) {
      hasBand = spreads((IntervalXYDataset) data, series);
    }
    if (pass > 0 || hasBand) {
      super.drawItem(g, state, area, info, plot, x, y, data, series, item, crosshair, pass);
    }
  }

  private static boolean spreads(IntervalXYDataset data, int series) {
    return IntStream.range(0, data.getItemCount(series))
        .anyMatch(i -> data.getStartYValue(series, i) < data.getEndYValue(series, i));
  }

  /** Draws evenly spaced markers, without clipping those on an axis. */
  @Override
  protected void drawSecondaryPass(
      Graphics2D g,
      XYPlot plot,
      XYDataset data,
      int pass,
      int series,
      int item,
      ValueAxis x,
      Rectangle2D area,
      ValueAxis y,
      CrosshairState crosshair,
      EntityCollection entities) {
    int last = data.getItemCount(series) - 1;
    double length =
        x.valueToJava2D(data.getXValue(series, last), area, RectangleEdge.BOTTOM)
            - x.valueToJava2D(data.getXValue(series, 0), area, RectangleEdge.BOTTOM);
    int every = (int) Math.max(1, Math.ceil(BETWEEN_MARKERS * last / Math.max(1, length)));
    // Shifted for each curve, so that markers of different curves do not hide each other
    int first = every * series / data.getSeriesCount();
    boolean alone = isGap(data, series, item - 1) && isGap(data, series, item + 1);
    if (item % every == first || alone) {
      Shape clip = g.getClip();
      g.setClip(
          new Rectangle2D.Double(
              area.getX() - MARKER_ROOM,
              area.getY() - MARKER_ROOM,
              area.getWidth() + 2 * MARKER_ROOM,
              area.getHeight() + 2 * MARKER_ROOM));
      super.drawSecondaryPass(g, plot, data, pass, series, item, x, area, y, crosshair, entities);
      g.setClip(clip);
    }
  }

  private static boolean isGap(XYDataset data, int series, int item) {
    return item < 0
        || item >= data.getItemCount(series)
        || Double.isNaN(data.getYValue(series, item));
  }
}
