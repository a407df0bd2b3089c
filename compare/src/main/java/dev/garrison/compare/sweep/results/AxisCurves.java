package dev.garrison.compare.sweep.results;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.primitives.Doubles;
import dev.garrison.compare.output.Chart;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.results.figures.Axes;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.Panel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jfree.chart.axis.SymbolAxis;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.data.Range;
import org.jfree.data.general.DatasetUtils;
import org.jfree.data.xy.YIntervalSeries;
import org.jfree.data.xy.YIntervalSeriesCollection;

/** Draws a final score along axes of the grid, with a panel for each setting of the others. */
final class AxisCurves {
  /** From this ratio of the greatest value to the least, numbers get a logarithmic axis. */
  private static final double WIDE = 20;

  /** The room beside the first and the last name, where their distance is 1. */
  private static final double MARGIN = 0.25;

  private static final Range ANY_X = new Range(-Double.MAX_VALUE, Double.MAX_VALUE);

  private record Curves(String along, Setting setting, YIntervalSeriesCollection lines) {}

  private final Answer answer;

  private AxisCurves(Answer answer) {
    this.answer = answer;
  }

  /** Returns a figure with a line for each value of the axis {@code lines}. */
  static Chart of(Answer answer, String lines, List<String> against) {
    return new Chart(
        answer.title(), () -> new AxisCurves(answer).figure(lines, against), Tables.list(answer));
  }

  private Figure figure(String lines, List<String> against) {
    List<Curves> all = new ArrayList<>();
    for (String along : against) {
      List<String> others =
          answer.others(along).stream().filter(key -> !key.equals(lines)).toList();
      answer
          .by(others)
          .forEach(
              (setting, group) -> all.add(new Curves(along, setting, curves(group, lines, along))));
    }
    all.removeIf(curves -> DatasetUtils.isEmptyOrNull(curves.lines()));
    List<YIntervalSeriesCollection> data = Lists.transform(all, Curves::lines);
    ImmutableList.Builder<Panel> panels = ImmutableList.builder();
    Score score = answer.score();
    for (Curves curves : all) {
      ValueAxis y = Charts.y(score.title(), score, answer.style(), data, ANY_X);
      panels.add(new Panel(curves.setting().toString(), x(curves.along()), y, curves.lines()));
    }
    String note = Charts.bands(answer) + answer.constantNote() + answer.idleNote();
    return Figure.of(answer.title(), Charts.grid(panels.build()), note);
  }

  private YIntervalSeriesCollection curves(List<Answer.Line> group, String lines, String along) {
    List<String> values = answer.values(along);
    double[] places = places(along);
    YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
    for (String value : answer.values(lines)) {
      YIntervalSeries curve = new YIntervalSeries(Setting.EMPTY.with(lines, value).toString());
      for (Answer.Line line : group) {
        if (line.get(lines).equals(value)) {
          double place = places[values.indexOf(line.get(along))];
          Charts.add(curve, place, line.samples(), answer.score(), answer.style());
        }
      }
      curves.addSeries(curve);
    }
    return curves;
  }

  /** Numbers lie at their values, and names at equal distances in the grid's order. */
  private double[] places(String axis) {
    List<String> values = answer.values(axis);
    return Charts.isNumeric(answer, axis)
        ? values.stream().mapToDouble(Double::parseDouble).toArray()
        : IntStream.range(0, values.size()).asDoubleStream().toArray();
  }

  private ValueAxis x(String axis) {
    String label = Setting.shortName(axis);
    if (!Charts.isNumeric(answer, axis)) {
      return named(label, answer.values(axis));
    }
    double[] places = places(axis);
    Range range = new Range(Doubles.min(places), Doubles.max(places));
    if (range.getLowerBound() > 0 && range.getUpperBound() >= WIDE * range.getLowerBound()) {
      return Axes.logarithmic(label, range);
    }
    return Axes.linear(label, range, Arrays.stream(places).allMatch(at -> at == Math.rint(at)));
  }

  /** What all plugins' specs begin with, like {@code dirichlet,alpha:}, moves into the label. */
  static SymbolAxis named(String label, List<String> values) {
    List<String> specs = values.stream().filter(value -> value.contains(":")).toList();
    String start = specs.isEmpty() ? "" : specs.getFirst().replaceFirst("[^:]*$", "");
    boolean isCommon = !start.isEmpty() && specs.stream().allMatch(spec -> spec.startsWith(start));
    String[] names =
        values.stream()
            .map(value ->
                isCommon && value.startsWith(start) ? value.substring(start.length()) : value)
            .toArray(String[]::new);
    String argument = start.replaceAll("[,:]", " ").strip();
    SymbolAxis axis = new SymbolAxis(isCommon ? label + " (" + argument + ")" : label, names);
    axis.setGridBandsVisible(false);
    axis.setRange(-MARGIN, names.length - 1 + MARGIN);
    return axis;
  }
}
