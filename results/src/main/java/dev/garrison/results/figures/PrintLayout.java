package dev.garrison.results.figures;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.math.IntMath;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import java.awt.Color;
import java.awt.FontMetrics;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.block.RectangleConstraint;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYItemRenderer;
import org.jfree.chart.title.LegendTitle;
import org.jfree.chart.title.TextTitle;
import org.jfree.chart.title.Title;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.data.Range;
import org.jfree.data.xy.XYDataset;

/**
 * A figure laid out anew for a paper's column, with text of unchanged size.
 *
 * @param figure has no title or caption; is wider than was asked if its contents need that
 * @param caption the removed text, in one line
 */
public record PrintLayout(Figure figure, String caption) {
  // All lengths are in pixels.
  private static final int MIN_PANEL_WIDTH = 180;
  private static final int MIN_PANEL_HEIGHT = 190;
  private static final int MAX_PANEL_HEIGHT = 300;
  private static final double PANEL_ASPECT = 0.6;
  private static final int CELL_HEIGHT = 22;
  private static final int CELL_PADDING = 8;
  private static final Rectangle2D UNBOUNDED = new Rectangle2D.Double(0, 0, 1e4, 1e4);

  /** Lays out curves or a heat map at a width. The given figure must not be used afterwards. */
  public static PrintLayout of(Figure figure, int width) {
    JFreeChart chart = figure.chart();
    String caption = textOf(chart);
    if (chart.getPlot() instanceof PanelGrid grid
        && Iterables.size(Iterables.concat(grid.rows())) == 1) {
      // An only panel's title would look like the figure's.
      JFreeChart panel = grid.rows().get(0).get(0).chart();
      caption = (textOf(panel) + " " + caption).strip();
      panel.setTitle((TextTitle) null);
    }
    Graphics2D g = new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB).createGraphics();
    g.setRenderingHints(chart.getRenderingHints());
    Figure printed =
        chart.getPlot() instanceof PanelGrid grid
            ? curves(g, grid, chart.getLegend(), width)
            : heatMap(g, chart.getXYPlot(), width);
    printed.chart().setBackgroundPaint(Color.WHITE);
    printed.chart().setRenderingHints(chart.getRenderingHints());
    return new PrintLayout(printed, caption);
  }

  private static String textOf(JFreeChart chart) {
    Stream<Title> subtitles =
        IntStream.range(0, chart.getSubtitleCount()).mapToObj(chart::getSubtitle);
    return Stream.concat(Stream.ofNullable(chart.getTitle()), subtitles)
        .flatMap(title -> title instanceof TextTitle text ? text.getText().lines() : Stream.empty())
        .map(line -> line.endsWith(".") ? line : line + ".")
        .collect(Collectors.joining(" "));
  }

  private static Figure curves(Graphics2D g, PanelGrid given, LegendTitle legend, int wanted) {
    ImmutableList<ImmutableList<Panel>> rows =
        wrapped(given.rows(), Math.max(1, wanted / MIN_PANEL_WIDTH));
    int columns = rows.get(0).size();
    int width = Ints.max(wanted, columns * MIN_PANEL_WIDTH, Figure.widest(given.getLegendItems()));
    double panelWidth = (double) width / columns;
    double panelHeight =
        Doubles.constrainToRange(PANEL_ASPECT * panelWidth, MIN_PANEL_HEIGHT, MAX_PANEL_HEIGHT);
    double titleHeight = 0;
    for (Panel panel : Iterables.concat(rows)) {
      panel.tighten();
      panelHeight = Math.max(panelHeight, panel.heightForLabel());
      if (panel.chart().getTitle() != null) {
        titleHeight =
            Math.max(
                titleHeight,
                height(g, panel.chart().getTitle(), panelWidth - panel.beside(g, UNBOUNDED)));
      }
    }

    legend.setPosition(RectangleEdge.BOTTOM);
    legend.setItemLabelPadding(new RectangleInsets(1, 2, 1, 8));
    JFreeChart chart = new JFreeChart(null, null, new PanelGrid(rows), false);
    chart.addSubtitle(legend);
    double height = rows.size() * (panelHeight + titleHeight) + height(g, legend, width);
    return new Figure(chart, width, (int) Math.ceil(height));
  }

  /** Fills rows with the panels, unless one has no title and so is explained by its place. */
  private static ImmutableList<ImmutableList<Panel>> wrapped(
      ImmutableList<ImmutableList<Panel>> rows, int maxColumns) {
    List<Panel> panels = ImmutableList.copyOf(Iterables.concat(rows));
    if (panels.stream().anyMatch(panel -> panel.chart().getTitle() == null)) {
      return rows;
    }
    int rowCount = IntMath.divide(panels.size(), maxColumns, RoundingMode.UP);
    int columns = IntMath.divide(panels.size(), rowCount, RoundingMode.UP);
    return Lists.partition(panels, columns).stream()
        .map(ImmutableList::copyOf)
        .collect(ImmutableList.toImmutableList());
  }

  /** Leaves out the colour scale, since each cell shows its number. */
  private static Figure heatMap(Graphics2D g, XYPlot plot, int wanted) {
    XYDataset cells = plot.getDataset();
    XYItemRenderer renderer = plot.getRenderer();
    FontMetrics font = g.getFontMetrics(renderer.getDefaultItemLabelFont());
    int columns = cells.getItemCount(0);
    int widestText = 0;
    for (int row = 0; row < cells.getSeriesCount(); row++) {
      for (int column = 0; column < columns; column++) {
        String text = renderer.getDefaultItemLabelGenerator().generateLabel(cells, row, column);
        widestText = Math.max(widestText, font.stringWidth(text));
      }
    }
    double names =
        plot.getRangeAxis().reserveSpace(g, plot, UNBOUNDED, RectangleEdge.LEFT, null).getLeft();
    int width = Math.max(wanted, (int) Math.ceil(names) + columns * (widestText + CELL_PADDING));
    NameAxis heads = (NameAxis) plot.getDomainAxis();
    heads.fit(g, (width - names) / columns);
    double top = heads.reserveSpace(g, plot, UNBOUNDED, RectangleEdge.TOP, null).getTop();
    int height = (int) Math.ceil(top) + CELL_HEIGHT * cells.getSeriesCount();
    return new Figure(new JFreeChart(null, null, plot, false), width, height);
  }

  private static double height(Graphics2D g, Title part, double width) {
    RectangleConstraint room =
        new RectangleConstraint(new Range(0, width), new Range(0, UNBOUNDED.getHeight()));
    return part.arrange(g, room).getHeight();
  }
}
