package dev.garrison.benchmarks;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dev.garrison.core.UserException;
import dev.garrison.results.figures.Axes;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.FigureFile;
import dev.garrison.results.figures.Means;
import dev.garrison.results.figures.Panel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jfree.data.general.DatasetUtils;
import org.jfree.data.xy.YIntervalSeriesCollection;

/** Draws the rules' times against n. */
final class ScalingChart {
  private ScalingChart() {}

  /** Writes one figure, with a panel for each d. */
  static void write(List<Timing> timings, Path file) throws IOException {
    if (timings.isEmpty()) {
      throw UserException.option(
          "scaling", "no rule ran at these sizes; take other --n, --f or --d");
    }
    FigureFile.write(file, () -> figure(timings));
  }

  static Figure figure(List<Timing> timings) {
    List<Panel> panels =
        timings.stream().map(Timing::d).distinct().map(d -> panel(d, timings)).toList();
    return Figure.of(
        "Time of one aggregation",
        Lists.partition(panels, 2).stream()
            .map(ImmutableList::copyOf)
            .collect(ImmutableList.toImmutableList()),
        "");
  }

  private static Panel panel(int d, List<Timing> timings) {
    Map<String, Means> rules = new LinkedHashMap<>();
    for (Timing timing : timings) {
      Means means = rules.computeIfAbsent(timing.name(), name -> new Means());
      if (timing.d() == d) {
        means.add(timing.n(), timing.median());
      }
    }
    YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
    rules.forEach((name, means) -> curves.addSeries(means.curve(name, Double.POSITIVE_INFINITY)));
    return new Panel(
        "d = %,d".formatted(d),
        Axes.logarithmic("n (workers)", DatasetUtils.findDomainBounds(curves)),
        Axes.logarithmic("Median (ms)", DatasetUtils.findRangeBounds(curves)),
        curves);
  }
}
