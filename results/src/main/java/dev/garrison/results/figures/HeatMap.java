package dev.garrison.results.figures;

import com.google.common.collect.ImmutableList;
import java.awt.Graphics2D;
import java.awt.Paint;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.util.stream.DoubleStream;
import org.jfree.chart.axis.AxisLocation;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.labels.ItemLabelAnchor;
import org.jfree.chart.labels.ItemLabelPosition;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYBlockRenderer;
import org.jfree.chart.title.PaintScaleLegend;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.chart.ui.TextAnchor;
import org.jfree.data.Range;
import org.jfree.data.xy.DefaultXYZDataset;

/**
 * A table of percentages, with cells coloured by value.
 *
 * @param columns the columns' names
 * @param rows at least one
 */
public record HeatMap(ImmutableList<String> columns, ImmutableList<Row> rows) {
  private static final int CELL_WIDTH = 52;
  private static final int CELL_HEIGHT = 26;
  private static final double GAP = 2;
  private static final int LEAST_WIDTH = 440;

  /**
   * A row.
   *
   * @param cells one for each column
   */
  public record Row(String name, ImmutableList<Cell> cells) {}

  /**
   * A cell.
   *
   * @param text the cell's text
   * @param percent the value that determines the colour; NaN for grey
   */
  public record Cell(String text, double percent) {}

  /**
   * The map as a figure.
   *
   * @param note text below the map
   */
  public Figure figure(String title, String note) {
    return figure(title, note, Viridis.of(values()));
  }

  /** As {@link #figure(String, String)}, for values that are no percentages. */
  public Figure plainFigure(String title, String note) {
    double least = values().filter(Double::isFinite).min().orElse(0);
    return figure(
        title,
        note,
        new Viridis(
            least,
            values()
                .filter(value -> Double.isFinite(value) && value > least)
                .max()
                .orElse(least + 1),
            1));
  }

  private DoubleStream values() {
    return rows.stream().flatMap(row -> row.cells().stream()).mapToDouble(Cell::percent);
  }

  private Figure figure(String title, String note, Viridis colours) {
    NameAxis x = new NameAxis(columns);
    NameAxis y = new NameAxis(rows.stream().map(Row::name).toList());
    y.setInverted(true);
    Cells cells = new Cells(colours);
    XYPlot plot = new XYPlot(data(), x, y, cells);
    plot.setDomainAxisLocation(AxisLocation.TOP_OR_LEFT);
    plot.setAxisOffset(RectangleInsets.ZERO_INSETS);
    plot.setInsets(RectangleInsets.ZERO_INSETS);
    plot.setBackgroundPaint(null);
    plot.setOutlineVisible(false);
    plot.setDomainGridlinesVisible(false);
    plot.setRangeGridlinesVisible(false);
    Graphics2D g = new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB).createGraphics();
    Rectangle2D page = new Rectangle2D.Double(0, 0, 1e4, 1e4);
    double names = y.reserveSpace(g, plot, page, RectangleEdge.LEFT, null).getLeft();
    double width = Math.max(LEAST_WIDTH, names + CELL_WIDTH * columns.size());
    x.fit(g, (width - names) / columns.size());
    double heads = x.reserveSpace(g, plot, page, RectangleEdge.TOP, null).getTop();
    cells.setBlockWidth(1 - GAP * columns.size() / (width - names));
    cells.setBlockHeight(1 - GAP / CELL_HEIGHT);
    return Figure.of(
        title,
        plot,
        (int) Math.ceil(width),
        (int) Math.ceil(heads + CELL_HEIGHT * rows.size()),
        Figure.note(note),
        legend(colours, names));
  }

  private DefaultXYZDataset data() {
    DefaultXYZDataset data = new DefaultXYZDataset();
    for (int row = 0; row < rows.size(); row++) {
      double[][] xyz = new double[3][columns.size()];
      for (int column = 0; column < columns.size(); column++) {
        xyz[0][column] = column;
        xyz[1][column] = row;
        xyz[2][column] = rows.get(row).cells().get(column).percent();
      }
      data.addSeries(row, xyz);
    }
    return data;
  }

  static PaintScaleLegend legend(Viridis colours, double left) {
    ValueAxis axis =
        Axes.linear(
            null,
            new Range(colours.least(), colours.greatest()),
            colours.greatest() - colours.least() >= 10);
    Panel.style(axis);
    axis.setTickLabelInsets(new RectangleInsets(2, 12, 2, 12));
    PaintScaleLegend legend = new PaintScaleLegend(colours, axis);
    legend.setAxisLocation(AxisLocation.BOTTOM_OR_LEFT);
    legend.setStripWidth(14);
    legend.setStripOutlineVisible(false);
    legend.setBackgroundPaint(null);
    legend.setSubdivisionCount(200);
    legend.setMargin(new RectangleInsets(12, left, 10, 0));
    legend.setPosition(RectangleEdge.BOTTOM);
    return legend;
  }

  /** Draws the cells with their texts. */
  private final class Cells extends XYBlockRenderer {
    private static final long serialVersionUID = 1;

    Cells(Viridis colours) {
      setPaintScale(colours);
      setDefaultItemLabelsVisible(true);
      setDefaultItemLabelFont(Look.font(13));
      setDefaultPositiveItemLabelPosition(
          new ItemLabelPosition(ItemLabelAnchor.CENTER, TextAnchor.CENTER));
      setDefaultItemLabelGenerator((data, row, column) -> rows.get(row).cells().get(column).text());
    }

    @Override
    public Paint getItemLabelPaint(int row, int column) {
      Viridis colours = (Viridis) getPaintScale();
      return Viridis.textOn(colours.getPaint(rows.get(row).cells().get(column).percent()));
    }
  }
}
