package dev.garrison.results.figures;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Indices;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.Arrays;
import java.util.List;
import org.jfree.chart.plot.Plot;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.PlotState;
import org.jfree.chart.text.TextUtils;
import org.jfree.chart.ui.TextAnchor;

/**
 * A graph with its nodes in a circle, coloured by a percentage. Nodes without one are grey squares.
 *
 * @param neighbours of each node
 * @param percents of each node; NaN for none
 */
public record GraphFigure(List<Indices> neighbours, ImmutableList<Double> percents) {
  private static final int SIDE = 480;
  private static final double MOST_RADIUS = 17;

  /** Smaller nodes have no room for their number. */
  private static final double LEAST_LABELLED = 9;

  /**
   * The drawing as a figure.
   *
   * @param note text below it
   */
  public Figure figure(String title, String note) {
    Viridis colours = Viridis.of(percents.stream().mapToDouble(Double::doubleValue));
    return Figure.of(
        title, new Circle(colours), SIDE, SIDE, Figure.note(note), HeatMap.legend(colours, 0));
  }

  private final class Circle extends Plot {
    private static final long serialVersionUID = 1;

    private final Viridis colours;

    Circle(Viridis colours) {
      this.colours = colours;
      setOutlineVisible(false);
      setBackgroundPaint(null);
    }

    @Override
    public String getPlotType() {
      return "graph";
    }

    @Override
    public void draw(
        Graphics2D g, Rectangle2D area, Point2D anchor, PlotState parent, PlotRenderingInfo info) {
      int count = neighbours.size();
      double outer = Math.min(area.getWidth(), area.getHeight()) / 2;
      double radius = Math.min(MOST_RADIUS, 0.8 * Math.PI * outer / (count + Math.PI));
      Point2D[] places = new Point2D[count];
      Arrays.setAll(
          places,
          node -> {
            // The first node is on top, the others follow clockwise
            double angle = 2 * Math.PI * node / count;
            double distance = outer - radius - 2;
            return new Point2D.Double(
                area.getCenterX() + distance * Math.sin(angle),
                area.getCenterY() - distance * Math.cos(angle));
          });
      g.setStroke(new BasicStroke(1));
      g.setPaint(Color.GRAY);
      for (int node = 0; node < count; node++) {
        for (int other : neighbours.get(node).asList()) {
          if (node < other) {
            g.draw(new Line2D.Double(places[node], places[other]));
          }
        }
      }
      for (int node = 0; node < count; node++) {
        draw(g, node, places[node], radius);
      }
    }

    private void draw(Graphics2D g, int node, Point2D place, double radius) {
      double percent = percents.get(node);
      Rectangle2D box =
          new Rectangle2D.Double(
              place.getX() - radius, place.getY() - radius, 2 * radius, 2 * radius);
      Color colour = colours.getPaint(percent);
      g.setPaint(colour);
      if (Double.isNaN(percent)) {
        g.fill(box);
        g.setPaint(Look.GREY);
        g.draw(box);
      } else {
        g.fill(new Ellipse2D.Double(box.getX(), box.getY(), box.getWidth(), box.getHeight()));
      }
      if (radius >= LEAST_LABELLED) {
        g.setPaint(Viridis.textOn(colour));
        g.setFont(Look.font(radius > 12 ? 13 : 10));
        TextUtils.drawAlignedString(
            String.valueOf(node), g, (float) place.getX(), (float) place.getY(), TextAnchor.CENTER);
      }
    }
  }
}
