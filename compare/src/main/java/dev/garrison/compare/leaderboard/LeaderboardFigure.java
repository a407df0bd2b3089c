package dev.garrison.compare.leaderboard;

import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.Look;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Shape;
import java.awt.geom.Ellipse2D;
import java.util.List;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.CategoryAxis;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.NumberTickUnit;
import org.jfree.chart.plot.CategoryMarker;
import org.jfree.chart.plot.CategoryPlot;
import org.jfree.chart.plot.CombinedDomainCategoryPlot;
import org.jfree.chart.plot.PlotOrientation;
import org.jfree.chart.renderer.category.LineAndShapeRenderer;
import org.jfree.chart.ui.Layer;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.chart.util.ShapeUtils;
import org.jfree.data.category.DefaultCategoryDataset;

/** Draws a ranking as a dot plot, with a panel for each setting. */
record LeaderboardFigure(List<Standing> ranking, List<String> settings) {
  private static final int WIDTH = 1000;
  private static final int ROW_HEIGHT = 19;
  private static final int FRAME_HEIGHT = 130;

  private static final Color DEFAULT_BAND = new Color(0xFFF0C8);
  private static final Color OWN_BAND = new Color(0xCDEBD6);
  private static final Color GRID = new Color(0xE2E2E2);
  private static final Font TEXT = new Font(Font.SANS_SERIF, Font.PLAIN, 12);
  private static final Shape DOT = new Ellipse2D.Double(-4, -4, 8, 8);

  private static final String CLEAN = "without an attack";
  private static final String WORST = "under the worst attack";
  private static final String BROKEN = "broken: no rate beats a constant answer";

  static LeaderboardFigure of(Ranking ranking) {
    return new LeaderboardFigure(ranking.rows(), ranking.settings());
  }

  Figure draw(String title) {
    CategoryAxis names = new CategoryAxis();
    names.setTickLabelFont(TEXT);
    names.setTickLabelPaint(Color.BLACK);
    names.setMaximumCategoryLabelWidthRatio(0.5f);
    names.setLowerMargin(0.005);
    names.setUpperMargin(0.005);
    names.setCategoryMargin(0);
    CombinedDomainCategoryPlot panels = new CombinedDomainCategoryPlot(names);
    panels.setOrientation(PlotOrientation.HORIZONTAL);
    panels.setGap(22);
    for (String setting : settings) {
      CategoryPlot panel = panel(setting);
      panels.add(panel);
      panels.setFixedLegendItems(panel.getLegendItems());
    }
    JFreeChart chart = new JFreeChart(title, TEXT.deriveFont(Font.BOLD, 16), panels, true);
    chart.setBackgroundPaint(Color.WHITE);
    chart.setPadding(new RectangleInsets(10, 10, 10, 16));
    chart.getLegend().setItemFont(TEXT);
    chart.getLegend().setItemLabelPadding(new RectangleInsets(2, 4, 2, 18));
    return new Figure(chart, WIDTH, FRAME_HEIGHT + ROW_HEIGHT * ranking.size());
  }

  private CategoryPlot panel(String setting) {
    List<Standing> measured =
        ranking.stream().filter(row -> row.settings().contains(setting)).toList();
    DefaultCategoryDataset dots = new DefaultCategoryDataset();
    // A row that refuses the setting keeps its place, and has no dots
    for (String series : List.of(CLEAN, WORST, BROKEN)) {
      ranking.forEach(row -> dots.addValue(null, series, RankingTable.name(row)));
    }
    for (Standing row : measured) {
      String name = RankingTable.name(row);
      dots.addValue(100 * row.in(setting).clean(), CLEAN, name);
      String series = row.broken().contains(setting) ? BROKEN : WORST;
      dots.addValue(100 * row.in(setting).worst(), series, name);
    }
    NumberAxis axis = new NumberAxis(setting);
    axis.setLabelFont(TEXT.deriveFont(Font.BOLD, 13));
    axis.setTickLabelFont(TEXT);
    axis.setTickUnit(new NumberTickUnit(25));
    double margin = 100 / 30.0;
    axis.setRange(-margin, 100 + margin);
    CategoryPlot panel = new CategoryPlot(dots, null, axis, renderer());
    panel.setOutlineVisible(false);
    panel.setDomainGridlinesVisible(true);
    panel.setDomainGridlinePaint(GRID);
    panel.setDomainGridlineStroke(new BasicStroke(1));
    panel.setRangeGridlinePaint(GRID);
    panel.setRangeGridlineStroke(new BasicStroke(1));
    for (Standing row : ranking) {
      if (row.isOwn() || row.defence().equals(Entry.F_ALONE)) {
        CategoryMarker band = new CategoryMarker(RankingTable.name(row));
        band.setPaint(row.isOwn() ? OWN_BAND : DEFAULT_BAND);
        band.setAlpha(1);
        band.setOutlinePaint(null);
        panel.addDomainMarker(band, Layer.BACKGROUND);
      }
    }
    return panel;
  }

  private static LineAndShapeRenderer renderer() {
    LineAndShapeRenderer renderer = new LineAndShapeRenderer(false, true);
    renderer.setSeriesShape(0, DOT);
    renderer.setSeriesPaint(0, Look.GREY);
    renderer.setSeriesShapesFilled(0, false);
    renderer.setSeriesShape(1, DOT);
    renderer.setSeriesPaint(1, Look.colour(0));
    renderer.setSeriesShape(2, ShapeUtils.createDiagonalCross(3, 0.7f));
    renderer.setSeriesPaint(2, Look.colour(1));
    return renderer;
  }
}
