package dev.garrison.results.figures;

import com.google.common.collect.ImmutableList;
import java.awt.Graphics2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import org.jfree.chart.LegendItemCollection;
import org.jfree.chart.plot.Plot;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.PlotState;

/** Panels in rows and columns, all with the same curves. */
final class PanelGrid extends Plot {
  private static final long serialVersionUID = 1;

  private final transient ImmutableList<ImmutableList<Panel>> rows;

  /**
   * @param rows rows of equal length, at least one
   */
  PanelGrid(ImmutableList<ImmutableList<Panel>> rows) {
    this.rows = rows;
  }

  ImmutableList<ImmutableList<Panel>> rows() {
    return rows;
  }

  @Override
  public void draw(
      Graphics2D g, Rectangle2D area, Point2D anchor, PlotState state, PlotRenderingInfo info) {
    double width = area.getWidth() / rows.get(0).size();
    double height = area.getHeight() / rows.size();
    align(g, new Rectangle2D.Double(0, 0, width, height));
    for (int row = 0; row < rows.size(); row++) {
      for (int column = 0; column < rows.get(row).size(); column++) {
        double left = area.getX() + column * width;
        double top = area.getY() + row * height;
        Rectangle2D cell = new Rectangle2D.Double(left, top, width, height);
        rows.get(row).get(column).chart().draw(g, cell);
      }
    }
  }

  /**
   * Gives all panels the same space for the y axis, so that the axes and labels of a column are
   * aligned.
   */
  private void align(Graphics2D g, Rectangle2D cell) {
    rows.forEach(row -> row.forEach(panel -> panel.fit(cell.getHeight())));
    double widest =
        rows.stream()
            .flatMap(ImmutableList::stream)
            .mapToDouble(panel -> panel.beside(g, cell))
            .max()
            .orElseThrow();
    rows.forEach(row -> row.forEach(panel -> panel.widen(widest - panel.beside(g, cell), widest)));
  }

  @Override
  public LegendItemCollection getLegendItems() {
    // Only some panels may have further curves, after the common ones
    return rows.stream()
        .flatMap(ImmutableList::stream)
        .map(panel -> panel.plot().getLegendItems())
        .reduce((most, next) -> next.getItemCount() > most.getItemCount() ? next : most)
        .orElseThrow();
  }

  @Override
  public String getPlotType() {
    return "panels";
  }
}
