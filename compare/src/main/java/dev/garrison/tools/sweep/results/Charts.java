package dev.garrison.tools.sweep.results;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.primitives.Doubles;
import dev.garrison.core.UserException;
import dev.garrison.runner.figures.Axes;
import dev.garrison.runner.figures.Figure;
import dev.garrison.runner.figures.HeatMap;
import dev.garrison.runner.figures.Panel;
import dev.garrison.runner.records.EvaluationLine;
import dev.garrison.tools.common.Chart;
import dev.garrison.tools.common.TextTable;
import dev.garrison.tools.internal.Criterion;
import dev.garrison.tools.sweep.grid.Setting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.data.Range;
import org.jfree.data.general.DatasetUtils;
import org.jfree.data.xy.YIntervalSeries;
import org.jfree.data.xy.YIntervalSeriesCollection;

/** An answer as a figure. */
final class Charts {
  private static final String BANDS = "Line: mean over the seeds. Band: 95% confidence interval.";

  private static final double BELOW_THE_AXIS = -2;

  private Charts() {}

  /** A heat map with a column for each value of an axis. */
  static Chart map(Answer answer, String axis) {
    ImmutableList.Builder<HeatMap.Row> rows = ImmutableList.builder();
    boolean share = answer.score().share();
    answer
        .by(answer.others(axis))
        .forEach(
            (name, group) ->
                rows.add(
                    new HeatMap.Row(
                        name.toString(),
                        answer.values(axis).stream()
                            .map(
                                value ->
                                    cell(
                                        Answer.find(group, axis, value)
                                            .map(Answer.Line::mean)
                                            .orElse(Double.NaN),
                                        share))
                            .collect(ImmutableList.toImmutableList()))));
    List<String> values = List.copyOf(answer.values(axis));
    List<String> labels =
        values.stream().map(value -> Setting.EMPTY.with(axis, value).toString()).toList();
    // Either every label names the axis, as in "f 2", or the note does
    boolean named = Collections.disjoint(labels, values);
    HeatMap map = new HeatMap(ImmutableList.copyOf(named ? labels : values), rows.build());
    String note =
        (named || values.equals(List.of("")) ? "" : "Columns: " + Setting.shortName(axis) + ". ")
            + "Mean over the seeds";
    return new Chart(
        answer.title(),
        () ->
            share
                ? map.figure(answer.title(), note + ", in percent." + answer.constantNote())
                : map.plainFigure(answer.title(), note + "." + answer.constantNote()),
        Tables.list(answer));
  }

  private static HeatMap.Cell cell(double mean, boolean share) {
    double value = share ? 100 * mean : mean;
    return Double.isFinite(mean)
        ? new HeatMap.Cell(
            share ? String.format(Locale.ROOT, "%.1f", value) : TextTable.brief(value), value)
        : new HeatMap.Cell(Double.isNaN(mean) ? "–" : TextTable.number(mean), Double.NaN);
  }

  /** The score against an axis of numbers, like f. */
  static Chart breakdown(Answer answer, String axis) {
    if (!isNumeric(answer, axis)) {
      throw UserException.option(
          "columns", axis, "a breakdown needs several numbers; take another axis");
    }
    double[] places = answer.values(axis).stream().mapToDouble(Double::parseDouble).toArray();
    Range x = new Range(Doubles.min(places), Doubles.max(places));
    Score score = answer.score();
    return new Chart(
        answer.title(),
        () -> {
          YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
          answer
              .by(answer.others(axis))
              .forEach(
                  (name, group) -> {
                    YIntervalSeries curve = new YIntervalSeries(name.toString());
                    group.forEach(
                        line ->
                            add(
                                curve,
                                Double.parseDouble(line.get(axis)),
                                answer.interval(line),
                                score));
                    curves.addSeries(curve);
                  });
          Panel panel =
              new Panel(
                  "",
                  Axes.linear(
                      Setting.shortName(axis),
                      x,
                      Arrays.stream(places).allMatch(place -> place == Math.rint(place))),
                  y(score.title(), score, List.of(curves), x),
                  curves);
          return Figure.of(
              answer.title(),
              ImmutableList.of(ImmutableList.of(panel)),
              BANDS + answer.constantNote());
        },
        Tables.list(answer));
  }

  static boolean isNumeric(Answer answer, String axis) {
    List<Double> numbers = answer.values(axis).stream().map(Doubles::tryParse).distinct().toList();
    return numbers.size() > 1
        && !numbers.contains(null)
        && !Setting.mixesSharesAndCounts(axis, answer.values(axis));
  }

  /**
   * The test score against steps: a line for each value of an axis, and a panel for each setting of
   * the others.
   */
  static Chart curves(Answer answer, String axis) {
    boolean share =
        answer.score().share()
            && answer.lines().stream().anyMatch(line -> line.cell().has(EvaluationLine.ACCURACY));
    Criterion shown = answer.score().metric().orElse(share ? Criterion.ACCURACY : Criterion.LOSS);
    Score score = Score.named(shown.label());
    String metric = shown.key();
    String title = "Test " + shown;
    Map<Setting, YIntervalSeriesCollection> panels = new LinkedHashMap<>();
    List<List<String>> rows = new ArrayList<>();
    answer
        .by(answer.others(axis))
        .forEach(
            (name, group) -> {
              for (String value : answer.values(axis)) {
                YIntervalSeries curve =
                    new YIntervalSeries(Setting.EMPTY.with(axis, value).toString());
                Answer.find(group, axis, value)
                    .map(Answer.Line::cell)
                    .ifPresent(
                        cell -> {
                          for (long step : cell.steps()) {
                            Statistics.Interval interval = answer.interval(cell.at(step, metric));
                            add(curve, (double) step, interval, score);
                            rows.add(
                                Tables.row(
                                    cell.setting().only(answer.axes()).values().values(),
                                    Stream.of(
                                        "" + step,
                                        TextTable.number(interval.mean()),
                                        TextTable.number(interval.low()),
                                        TextTable.number(interval.high()))));
                          }
                        });
                panels
                    .computeIfAbsent(name, first -> new YIntervalSeriesCollection())
                    .addSeries(curve);
              }
            });
    Range x =
        Axes.upTo(
            answer.lines().stream()
                .flatMap(line -> line.cell().steps().stream())
                .max(Long::compare)
                .orElse(1L));
    return new Chart(
        title,
        () ->
            Figure.of(
                title,
                grid(
                    panels.entrySet().stream()
                        .map(
                            panel ->
                                new Panel(
                                    panel.getKey().toString(),
                                    Axes.counts("Step", x),
                                    y(title, score, panels.values(), x),
                                    panel.getValue()))
                        .toList()),
                BANDS + (answer.score().validation() ? "" : answer.constantNote())),
        new TextTable(
            Tables.row(Answer.names(answer.axes()), Stream.of("step", "mean", "95% from", "to")),
            rows));
  }

  private static ImmutableList<ImmutableList<Panel>> grid(List<Panel> panels) {
    return Lists.partition(panels, panels.size() % 3 == 0 ? 3 : 2).stream()
        .map(ImmutableList::copyOf)
        .collect(ImmutableList.toImmutableList());
  }

  private static ValueAxis y(
      String label, Score score, Collection<YIntervalSeriesCollection> panels, Range x) {
    if (mayBeNegative(score)) {
      Range values =
          panels.stream()
              .map(DatasetUtils::findRangeBounds)
              .reduce(new Range(0, 1), Range::combineIgnoringNaN);
      // A ruined model's R² is unbounded, and would flatten all other curves
      return Axes.linear(label, new Range(Math.max(-1, values.getLowerBound()), 1), false);
    }
    return score.share()
        ? Axes.percent(label + " (%)", panels, x)
        : Axes.loss(label, panels, x, Double.POSITIVE_INFINITY, false);
  }

  private static boolean mayBeNegative(Score score) {
    return !score.share() && score.sign() > 0;
  }

  private static void add(
      YIntervalSeries curve, double x, Statistics.Interval interval, Score score) {
    DoubleUnaryOperator drawn =
        value -> {
          double known =
              Math.max(
                  mayBeNegative(score) ? BELOW_THE_AXIS : 0,
                  Double.isFinite(value) ? value : interval.mean());
          return score.share() ? 100 * Math.min(1, known) : known;
        };
    if (Double.isFinite(interval.mean())) {
      curve.add(
          x,
          drawn.applyAsDouble(interval.mean()),
          drawn.applyAsDouble(interval.low()),
          drawn.applyAsDouble(interval.high()));
    }
  }
}
