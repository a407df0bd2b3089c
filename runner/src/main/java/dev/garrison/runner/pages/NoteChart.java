package dev.garrison.runner.pages;

import com.google.common.collect.ImmutableList;
import dev.garrison.results.figures.Axes;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.Panel;
import dev.garrison.results.records.NoteSummary;
import dev.garrison.results.records.NoteSummary.Workers;
import dev.garrison.results.records.Point;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import org.jfree.data.Range;
import org.jfree.data.xy.YIntervalSeries;
import org.jfree.data.xy.YIntervalSeriesCollection;

/** Draws one note against the steps, with the simulated attackers apart from the other workers. */
final class NoteChart {
  private NoteChart() {}

  static Figure of(String name, NoteSummary note, long lastStep) {
    YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
    if (note.has(Workers.BYZANTINE)) {
      if (note.has(Workers.HONEST)) {
        curves.addSeries(curve("honest workers", note, Workers.HONEST));
      }
      curves.addSeries(curve("Byzantine workers", note, Workers.BYZANTINE));
    } else {
      curves.addSeries(curve(note.has(Workers.HONEST) ? "all workers" : name, note, Workers.ALL));
    }
    Range steps = Axes.upTo(lastStep);
    Panel panel =
        new Panel(
            "",
            Axes.counts("Step", steps),
            Axes.anyValues(name, List.of(curves), steps, false),
            curves);
    String smoothing = NoteSummary.smoothing(lastStep);
    boolean hasBands = !note.byWorker().isEmpty() || !smoothing.isEmpty();
    String caption = hasBands ? "Line: mean. Band: minimum to maximum." + smoothing : "";
    return Figure.of("", ImmutableList.of(ImmutableList.of(panel)), caption);
  }

  private static YIntervalSeries curve(String label, NoteSummary note, Workers workers) {
    List<Point> means = note.points(workers, DoubleSummaryStatistics::getAverage);
    List<Point> lows = note.points(workers, DoubleSummaryStatistics::getMin);
    List<Point> highs = note.points(workers, DoubleSummaryStatistics::getMax);
    YIntervalSeries curve = new YIntervalSeries(label);
    for (int i = 0; i < means.size(); i++) {
      curve.add(
          (double) means.get(i).step(),
          means.get(i).value(),
          lows.get(i).value(),
          highs.get(i).value());
    }
    return curve;
  }
}
