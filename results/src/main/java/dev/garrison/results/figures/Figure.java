package dev.garrison.results.figures;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import java.awt.Color;
import java.awt.Dimension;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.font.FontRenderContext;
import java.awt.image.BufferedImage;
import java.util.stream.IntStream;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.LegendItemCollection;
import org.jfree.chart.block.BlockBorder;
import org.jfree.chart.block.RectangleConstraint;
import org.jfree.chart.plot.Plot;
import org.jfree.chart.title.LegendTitle;
import org.jfree.chart.title.TextTitle;
import org.jfree.chart.title.Title;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.chart.ui.Size2D;
import org.jfree.data.Range;

/**
 * A chart with a title above it, and a legend and notes around it.
 *
 * @param width in pixels
 * @param height in pixels
 */
public record Figure(JFreeChart chart, int width, int height) {
  private static final int PANEL_WIDTH = 400;
  private static final int PANEL_HEIGHT = 290;
  private static final int LONE_WIDTH = 640;
  private static final int LONE_HEIGHT = 380;
  private static final int MARGIN = 12;
  private static final int ENTRY_HEIGHT = 22;
  private static final int ENTRY_SIGN = 70;

  /** With more curves than this, the legend is on the right instead of below. */
  private static final int MOST_BELOW = 10;

  private static final int TITLE = 16;
  private static final int TEXT = 13;

  /**
   * A grid of panels with one legend.
   *
   * @param title may be empty
   * @param rows rows of panels, all of the same length, at least one
   * @param note lines below the legend; may be empty
   */
  public static Figure of(String title, ImmutableList<ImmutableList<Panel>> rows, String note) {
    boolean lone = rows.get(0).size() == 1;
    PanelGrid grid = new PanelGrid(rows);
    LegendItemCollection curves = grid.getLegendItems();
    boolean many = curves.getItemCount() > MOST_BELOW;
    LegendTitle legend = new LegendTitle(grid);
    legend.setItemFont(Look.font(TEXT));
    legend.setFrame(BlockBorder.NONE);
    legend.setBackgroundPaint(null);
    legend.setItemLabelPadding(new RectangleInsets(2, 4, 2, 18));
    legend.setPosition(many ? RectangleEdge.RIGHT : RectangleEdge.BOTTOM);
    return of(
        title,
        grid,
        Math.max(rows.get(0).size() * (lone ? LONE_WIDTH : PANEL_WIDTH), many ? 0 : widest(curves)),
        Math.max(
            rows.size() * (lone ? LONE_HEIGHT : PANEL_HEIGHT),
            many ? curves.getItemCount() * ENTRY_HEIGHT : 0),
        note(note),
        legend);
  }

  /** The width of the longest legend entry, since a legend does not wrap names. */
  static int widest(LegendItemCollection curves) {
    FontRenderContext context = new FontRenderContext(null, true, true);
    return IntStream.range(0, curves.getItemCount())
        .map(i ->
            (int) Look.font(TEXT).getStringBounds(curves.get(i).getLabel(), context).getWidth())
        .map(width -> width + ENTRY_SIGN)
        .max()
        .orElse(0);
  }

  /**
   * A figure of any plot.
   *
   * @param width the plot's width in pixels
   * @param height the plot's height in pixels
   * @param around legends and notes, from the outside inwards
   */
  static Figure of(String title, Plot plot, int width, int height, Title... around) {
    JFreeChart chart =
        new JFreeChart(title.isEmpty() ? null : title, Look.bold(TITLE), plot, false);
    chart.setBackgroundPaint(Color.WHITE);
    chart.setPadding(new RectangleInsets(MARGIN, MARGIN, MARGIN, MARGIN));
    chart
        .getRenderingHints()
        .put(RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON);
    Graphics2D g = new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB).createGraphics();
    Size2D size = new Size2D(width, height);
    RectangleConstraint room = new RectangleConstraint(new Range(0, width), new Range(0, 1e4));
    if (chart.getTitle() != null) {
      chart.getTitle().setPadding(0, 0, 10, 0);
      size.height += chart.getTitle().arrange(g, room).getHeight();
    }
    for (Title part : around) {
      chart.addSubtitle(part);
      if (part.getPosition().equals(RectangleEdge.BOTTOM)) {
        size.height += part.arrange(g, room).getHeight();
      } else {
        size.width += part.arrange(g, room).getWidth();
      }
    }
    return new Figure(
        chart, (int) Math.ceil(size.width) + 2 * MARGIN, (int) Math.ceil(size.height) + 2 * MARGIN);
  }

  /** A note below the figure, which may have several lines. */
  static TextTitle note(String text) {
    TextTitle note = new TextTitle(text, Look.font(TEXT));
    note.setVisible(!text.isEmpty());
    note.setPosition(RectangleEdge.BOTTOM);
    return note;
  }

  /**
   * The same figure in another size.
   *
   * @throws UserException if the text would not fit
   */
  public Figure resized(Dimension size) {
    int leastWidth = width * 2 / 3;
    int leastHeight = height * 2 / 3;
    if (size.width < leastWidth || size.height < leastHeight) {
      throw new UserException(
          "--size: expected at least %dx%d for this figure, got %dx%d"
              .formatted(leastWidth, leastHeight, size.width, size.height));
    }
    return new Figure(chart, size.width, size.height);
  }
}
