package dev.garrison.tools.plot;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import dev.garrison.results.figures.Means;
import dev.garrison.results.records.Curves;
import dev.garrison.results.records.Point;
import dev.garrison.results.records.RunChange;
import dev.garrison.results.records.RunCurves;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jfree.data.xy.YIntervalSeries;

/**
 * The runs of one curve, which differ only in their seed. A diverged run has its own curve.
 *
 * @param label the label in the legend
 * @param runs at least one
 * @param folders those of the runs
 * @param changes steps at which the settings of all these runs changed
 */
record RunGroup(
    String label,
    ImmutableList<RunCurves> runs,
    List<Path> folders,
    ImmutableList<RunChange> changes) {
  /**
   * If runs were evaluated at different steps, values are averaged over this many equal stretches
   * of steps.
   */
  private static final int PARTS = 20;

  /**
   * The mean and range of a quantity, at the steps that all runs have in common.
   *
   * @param last the figure's last step
   */
  YIntervalSeries curve(BiFunction<RunCurves, Path, List<Point>> quantity, long last) {
    List<List<Point>> all =
        Streams.zip(runs.stream(), folders.stream(), quantity)
            .filter(run -> !run.isEmpty())
            .toList();
    Map<Long, List<Point>> common = common(all);
    if (common.size() < 2 && all.stream().allMatch(run -> run.size() > 1)) {
      long width = Math.max(1, last / PARTS);
      common = common(all.stream().<List<Point>>map(run -> Curves.binned(run, width)).toList());
    }
    Means means = new Means();
    common.forEach((step, points) -> points.forEach(point -> means.add(step, point.value())));
    return Curves.curve(label, means, last);
  }

  /** The step at which the mean ends, if the longest run continues beyond it. */
  OptionalLong cut() {
    LongSummaryStatistics ends = runs.stream().mapToLong(RunCurves::last).summaryStatistics();
    return ends.getMin() < ends.getMax() ? OptionalLong.of(ends.getMin()) : OptionalLong.empty();
  }

  private static Map<Long, List<Point>> common(List<List<Point>> runs) {
    Map<Long, List<Point>> steps =
        runs.stream()
            .flatMap(List::stream)
            .collect(groupingBy(Point::step, TreeMap::new, toList()));
    steps.values().removeIf(values -> values.size() < runs.size());
    return steps;
  }
}
