package dev.garrison.compare.sweep.results;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.primitives.Doubles;
import dev.garrison.compare.output.Chart;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.core.UserException;
import dev.garrison.results.figures.Axes;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.HeatMap;
import dev.garrison.results.figures.Panel;
import dev.garrison.results.records.NoteSummary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.data.Range;
import org.jfree.data.general.DatasetUtils;
import org.jfree.data.xy.YIntervalSeries;
import org.jfree.data.xy.YIntervalSeriesCollection;

/** An answer as a figure. */
final class Charts {

  private static final double BELOW_THE_AXIS = -2;

  private Charts() {}

  /** A heat map with a column for each value of an axis. */
  static Chart map(Answer answer, String axis) {
    ImmutableList.Builder<HeatMap.Row> rows = ImmutableList.builder();
    boolean share = answer.score().share();
    boolean percent = share || answer.style().percent();
    List<String> values = answer.values(axis);
    for (Map.Entry<Setting, List<Answer.Line>> group : answer.by(answer.others(axis)).entrySet()) {
      ImmutableList.Builder<HeatMap.Cell> cells = ImmutableList.builder();
      for (String value : values) {
        Optional<Answer.Line> line = Answer.find(group.getValue(), axis, value);
        cells.add(cell(line.map(Answer.Line::mean).orElse(Double.NaN), percent));
      }
      rows.add(new HeatMap.Row(group.getKey().toString(), cells.build()));
    }
    List<String> labels =
        values.stream().map(value -> Setting.EMPTY.with(axis, value).toString()).toList();
    // Either every label names the axis, as in "f 2", or the note does
    boolean named = Collections.disjoint(labels, values);
    HeatMap map = new HeatMap(ImmutableList.copyOf(named ? labels : values), rows.build());
    String note =
        (named || values.equals(List.of("")) ? "" : "Columns: " + Setting.shortName(axis) + ". ")
            + (percent ? "Mean over the seeds, in percent." : "Mean over the seeds.")
            + answer.constantNote()
            + answer.idleNote();
    return new Chart(
        answer.title(),
        () -> share ? map.figure(answer.title(), note) : map.plainFigure(answer.title(), note),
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
    YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
    for (Map.Entry<Setting, List<Answer.Line>> group : answer.by(answer.others(axis)).entrySet()) {
      YIntervalSeries curve = new YIntervalSeries(group.getKey().toString());
      for (Answer.Line line : group.getValue()) {
        add(curve, Double.parseDouble(line.get(axis)), line.samples(), score, answer.style());
      }
      curves.addSeries(curve);
    }
    boolean whole = Arrays.stream(places).allMatch(place -> place == Math.rint(place));
    Supplier<Figure> figure =
        () -> {
          ValueAxis y = y(score.title(), score, answer.style(), List.of(curves), x);
          Panel panel = new Panel("", Axes.linear(Setting.shortName(axis), x, whole), y, curves);
          return Figure.of(
              answer.title(),
              grid(List.of(panel)),
              bands(answer) + answer.constantNote() + answer.idleNote());
        };
    return new Chart(answer.title(), figure, Tables.list(answer));
  }

  static boolean isNumeric(Answer answer, String axis) {
    List<Double> numbers = answer.values(axis).stream().map(Doubles::tryParse).distinct().toList();
    return numbers.size() > 1
        && !numbers.contains(null)
        && !Setting.mixesSharesAndCounts(axis, answer.values(axis));
  }

  /**
   * The score against steps: a line for each value of an axis, and a panel for each setting of the
   * others.
   *
   * @throws java.util.NoSuchElementException if the score has no curve
   */
  static Chart curves(Answer answer, String axis) {
    Score score = answer.score();
    ScoreCurve overSteps = score.curve().orElseThrow();
    String title = overSteps.label();
    long lastStep =
        answer.lines().stream()
            .flatMap(line -> line.cell().steps().stream())
            .max(Long::compare)
            .orElse(1L);
    List<Cell> cells = answer.lines().stream().map(Answer.Line::cell).toList();
    Map<String, ScoreCurve> byRole =
        score.note().flatMap(note -> note.curvesByRole(cells)).orElse(Map.of("", overSteps));
    boolean isSplit = byRole.size() > 1;
    Map<Setting, YIntervalSeriesCollection> panels = new LinkedHashMap<>();
    List<List<String>> rows = new ArrayList<>();
    for (Map.Entry<Setting, List<Answer.Line>> group : answer.by(answer.others(axis)).entrySet()) {
      YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
      panels.put(group.getKey(), curves);
      for (String value : answer.values(axis)) {
        Optional<Cell> cell = Answer.find(group.getValue(), axis, value).map(Answer.Line::cell);
        byRole.forEach((role, ofRole) -> {
          String name = Setting.EMPTY.with(axis, value) + (isSplit ? ", " + role : "");
          YIntervalSeries curve = new YIntervalSeries(name);
          Map<Long, double[]> points =
              cell.map(found -> ofRole.samples().apply(found, lastStep)).orElse(Map.of());
          points.forEach((step, samples) -> {
            add(curve, step.doubleValue(), samples, score, answer.style());
            List<String> row =
                new ArrayList<>(cell.get().setting().only(answer.axes()).values().values());
            if (isSplit) {
              row.add(role);
            }
            row.add(step.toString());
            row.addAll(answer.style().cells(samples));
            rows.add(row);
          });
          curves.addSeries(curve);
        });
      }
    }
    if (score.metric().isEmpty() && !rows.isEmpty()) {
      dropEmpty(panels.values());
    }
    Range x = Axes.upTo(lastStep);
    String below =
        bands(answer)
            + (overSteps.isSmoothed() ? NoteSummary.smoothing(lastStep) : "")
            + answer.constantNote()
            + answer.idleNote();
    Supplier<Figure> figure =
        () -> {
          List<Panel> drawn = new ArrayList<>();
          for (Setting name : panels.keySet()) {
            ValueAxis y = y(title, score, answer.style(), panels.values(), x);
            drawn.add(new Panel(name.toString(), Axes.counts("Step", x), y, panels.get(name)));
          }
          return Figure.of(title, grid(drawn), below);
        };
    Stream<String> numbers =
        Stream.concat(
            isSplit ? Stream.of("workers", "step") : Stream.of("step"),
            answer.style().columns("mean").stream());
    return new Chart(
        title, figure, new TextTable(Tables.row(Answer.names(answer.axes()), numbers), rows));
  }

  /** Drops the panels and legend entries of the rules and attacks that lack the score. */
  private static void dropEmpty(Collection<YIntervalSeriesCollection> panels) {
    int count = panels.iterator().next().getSeriesCount();
    for (int i = count - 1; i >= 0; i--) {
      int series = i;
      if (panels.stream().allMatch(curves -> curves.getItemCount(series) == 0)) {
        panels.forEach(curves -> curves.removeSeries(series));
      }
    }
    panels.removeIf(DatasetUtils::isEmptyOrNull);
  }

  static String bands(Answer answer) {
    if (answer.lines().stream().allMatch(line -> line.cell().counted().size() < 2)) {
      return "Line: a single seed.";
    }
    return "Line: mean over the seeds. Band: " + answer.style().spreadName() + ".";
  }

  static ImmutableList<ImmutableList<Panel>> grid(List<Panel> panels) {
    return Lists.partition(panels, panels.size() % 3 == 0 ? 3 : 2).stream()
        .map(ImmutableList::copyOf)
        .collect(ImmutableList.toImmutableList());
  }

  static ValueAxis y(
      String label,
      Score score,
      EstimateStyle style,
      Collection<YIntervalSeriesCollection> panels,
      Range x) {
    if (score.hasAnyValues()) {
      return Axes.anyValues(style.percent() ? label + ", in %" : label, panels, x, false);
    }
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

  static void add(
      YIntervalSeries curve, double x, double[] samples, Score score, EstimateStyle style) {
    Statistics.Interval interval = style.interval(samples);
    DoubleUnaryOperator drawn =
        value -> {
          double finite = Double.isFinite(value) ? value : interval.mean();
          if (score.hasAnyValues()) {
            return style.percent() ? 100 * finite : finite;
          }
          double known = Math.max(mayBeNegative(score) ? BELOW_THE_AXIS : 0, finite);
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
