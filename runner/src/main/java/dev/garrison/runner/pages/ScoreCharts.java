package dev.garrison.runner.pages;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import dev.garrison.results.figures.Axes;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.Look;
import dev.garrison.results.figures.Panel;
import dev.garrison.results.scores.Diagnostics;
import dev.garrison.results.scores.Ranking;
import java.awt.BasicStroke;
import java.awt.geom.Ellipse2D;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.data.Range;
import org.jfree.data.xy.YIntervalSeries;
import org.jfree.data.xy.YIntervalSeriesCollection;

/** Draws {@link Diagnostics}. Only a Java with graphics loads this class. */
final class ScoreCharts {
  /** Two fit side by side, and one is readable on a phone. */
  private static final int WIDTH = 460;

  private static final int NAME_LENGTH = 24;
  private static final Range SHARES = new Range(-0.02, 1.02);

  private ScoreCharts() {}

  static Figure roc(List<Ranking> rankings) {
    List<YIntervalSeries> curves = new ArrayList<>();
    for (Ranking ranking : rankings) {
      YIntervalSeries curve = series(name(ranking, ranking.auc()));
      add(curve, 0, 0);
      ranking.curve().forEach(point -> add(curve, point.falsePositiveRate(), point.recall()));
      curves.add(curve);
    }
    return figure(
        "ROC curve (AUC)",
        shares("False positive rate"),
        shares("Recall"),
        curves,
        Optional.of(line("constant answer", 0, 0, 1, 1)),
        false);
  }

  /** In steps, whose area is the average precision. */
  static Figure precisionRecall(List<Ranking> rankings) {
    List<YIntervalSeries> curves = new ArrayList<>();
    for (Ranking ranking : rankings) {
      YIntervalSeries curve = series(name(ranking, ranking.averagePrecision()));
      double recall = 0;
      for (Ranking.Threshold point : ranking.curve()) {
        add(curve, recall, point.precision());
        recall = point.recall();
        add(curve, recall, point.precision());
      }
      curves.add(curve);
    }
    double share = rankings.get(0).share();
    return figure(
        "Precision and recall (average precision)",
        shares("Recall"),
        shares("Precision"),
        curves,
        rankings.size() == 1
            ? Optional.of(line("constant answer", 0, share, 1, share))
            : Optional.empty(),
        false);
  }

  static Figure fit(List<Diagnostics.Residual> residuals) {
    YIntervalSeries points = series("test examples");
    residuals.forEach(one -> add(points, one.predicted(), one.predicted() + one.residual()));
    Range both =
        around(
            residuals.stream()
                .flatMapToDouble(
                    one -> DoubleStream.of(one.predicted(), one.predicted() + one.residual())));
    double from = both.getLowerBound();
    double to = both.getUpperBound();
    return figure(
        "Actual values",
        Axes.linear("Predicted", both, false),
        Axes.linear("Actual", both, false),
        List.of(points),
        Optional.of(line("no error", from, from, to, to)),
        true);
  }

  static Figure residuals(List<Diagnostics.Residual> residuals) {
    YIntervalSeries points = series("test examples");
    residuals.forEach(one -> add(points, one.predicted(), one.residual()));
    Range x = around(residuals.stream().mapToDouble(Diagnostics.Residual::predicted));
    Range y =
        around(
            residuals.stream()
                .flatMapToDouble(one -> DoubleStream.of(one.residual(), -one.residual())));
    return figure(
        "Residuals",
        Axes.linear("Predicted", x, false),
        Axes.linear("Actual minus predicted", y, false),
        List.of(points),
        Optional.of(line("no error", x.getLowerBound(), 0, x.getUpperBound(), 0)),
        true);
  }

  private static Figure figure(
      String title,
      ValueAxis x,
      ValueAxis y,
      List<YIntervalSeries> curves,
      Optional<YIntervalSeries> reference,
      boolean scattered) {
    YIntervalSeriesCollection all = new YIntervalSeriesCollection();
    curves.forEach(all::addSeries);
    reference.ifPresent(all::addSeries);
    Panel panel = new Panel("", x, y, all);
    XYPlot plot = (XYPlot) x.getPlot();
    XYLineAndShapeRenderer renderer =
        scattered ? dots() : (XYLineAndShapeRenderer) plot.getRenderer();
    renderer.setDefaultShapesVisible(false);
    renderer.setSeriesPaint(curves.size(), Look.GREY);
    renderer.setSeriesStroke(curves.size(), new BasicStroke(1));
    plot.setRenderer(renderer);
    Figure wide = Figure.of(title, ImmutableList.of(ImmutableList.of(panel)), "");
    return new Figure(wide.chart(), WIDTH, wide.height());
  }

  private static XYLineAndShapeRenderer dots() {
    XYLineAndShapeRenderer renderer = new XYLineAndShapeRenderer();
    renderer.setSeriesLinesVisible(0, false);
    renderer.setSeriesShapesVisible(0, true);
    renderer.setSeriesShape(0, new Ellipse2D.Double(-2, -2, 4, 4));
    renderer.setSeriesPaint(0, Look.colour(0));
    renderer.setDrawOutlines(false);
    return renderer;
  }

  /** The values' range with a margin; never empty. */
  private static Range around(DoubleStream values) {
    DoubleSummaryStatistics all = values.summaryStatistics();
    double length = all.getMax() - all.getMin();
    double margin = 0.02 * (length > 0 ? length : Math.max(1, Math.abs(all.getMax())));
    // An axis spaces its ticks by the width of its bounds' digits, so these are round
    double unit = Axes.round(margin);
    return new Range(
        Math.floor(all.getMin() / unit - 0.5) * unit, Math.ceil(all.getMax() / unit + 0.5) * unit);
  }

  private static ValueAxis shares(String label) {
    return Axes.linear(label, SHARES, false);
  }

  /** SVG cannot hold control characters. */
  private static String name(Ranking ranking, double score) {
    int[] letters =
        CharMatcher.javaIsoControl().replaceFrom(ranking.name(), ' ').codePoints().toArray();
    return String.format(
        Locale.ROOT,
        "\"%s%s\" (%.3f)",
        new String(letters, 0, Math.min(letters.length, NAME_LENGTH)),
        letters.length > NAME_LENGTH ? "…" : "",
        score);
  }

  private static YIntervalSeries line(
      String name, double fromX, double fromY, double toX, double toY) {
    YIntervalSeries line = series(name);
    add(line, fromX, fromY);
    add(line, toX, toY);
    return line;
  }

  private static YIntervalSeries series(String name) {
    return new YIntervalSeries(name, /* autoSort= */ false, /* allowDuplicateXValues= */ true);
  }

  private static void add(YIntervalSeries series, double x, double y) {
    series.add(x, y, y, y);
  }
}
