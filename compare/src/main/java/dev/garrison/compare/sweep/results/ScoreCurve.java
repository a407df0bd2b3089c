package dev.garrison.compare.sweep.results;

import com.google.common.collect.Maps;
import com.google.common.primitives.Doubles;
import dev.garrison.results.records.Curves;
import dev.garrison.results.records.Point;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.DoubleStream;

/**
 * A score over the steps.
 *
 * @param label names it on an axis
 * @param isSmoothed whether a point is the mean of a stretch of steps
 * @param samples gives the seeds' values by step, for a cell and the figure's last step
 */
record ScoreCurve(
    String label, boolean isSmoothed, BiFunction<Cell, Long, Map<Long, double[]>> samples) {
  /** Returns the curve of a score that evaluations record under a key. */
  static ScoreCurve ofEvaluations(String label, String key) {
    return new ScoreCurve(
        label,
        false,
        (cell, lastStep) ->
            Maps.filterValues(
                Maps.asMap(cell.steps(), step -> cell.at(step, key)),
                values -> !DoubleStream.of(values).allMatch(Double::isNaN)));
  }

  /** Returns the curve of a value that each step has. */
  static ScoreCurve ofSteps(String label, Function<FinishedRun, List<Point>> points) {
    return smoothed(
        label, (run, lastStep) -> Curves.binned(points.apply(run), Curves.stretch(lastStep)));
  }

  /** Returns the curve of each run's smoothed points, at the steps at which any run has one. */
  static ScoreCurve smoothed(String label, BiFunction<FinishedRun, Long, List<Point>> points) {
    return new ScoreCurve(
        label,
        true,
        (cell, lastStep) -> {
          SortedMap<Long, double[]> byStep = new TreeMap<>();
          for (FinishedRun run : cell.counted().values()) {
            for (Point point : points.apply(run, lastStep)) {
              byStep.merge(point.step(), new double[] {point.value()}, Doubles::concat);
            }
          }
          return byStep;
        });
  }

  /** Returns this curve without the cells in which no attacker ever acted. */
  ScoreCurve whereAttacked() {
    return new ScoreCurve(
        label,
        isSmoothed,
        (cell, lastStep) ->
            cell.runs().values().stream().allMatch(FinishedRun::isIdle)
                ? Map.of()
                : samples.apply(cell, lastStep));
  }
}
