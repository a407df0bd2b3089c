package dev.garrison.tools.plot;

import com.google.common.collect.Maps;
import dev.garrison.results.figures.Means;
import dev.garrison.results.records.NoteSummary;
import dev.garrison.results.records.NoteSummary.Workers;
import dev.garrison.results.records.Point;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import org.jfree.data.xy.YIntervalSeries;
import org.jfree.data.xy.YIntervalSeriesCollection;

/**
 * The curves of one note. The first ones are those of the groups, as in a figure's other panels.
 * Simulated attackers have further curves after these.
 */
final class NoteCurves {
  private final String name;
  private final List<RunGroup> groups;
  private final Map<Path, NoteSummary> byFolder;

  /** Reads the runs, and throws a UserException if none has the note. */
  NoteCurves(String name, List<RunGroup> groups, long lastStep) {
    this.name = name;
    this.groups = groups;
    List<Path> folders = groups.stream().flatMap(group -> group.folders().stream()).toList();
    byFolder = Maps.toMap(folders, folder -> NoteSummary.read(folder, name, lastStep));
    if (byFolder.values().stream().noneMatch(note -> note.has(Workers.ALL))) {
      throw NoteSummary.absent("metrics", name, folders);
    }
  }

  String name() {
    return name;
  }

  boolean hasAttackers(RunGroup group) {
    return group.folders().stream().anyMatch(folder -> byFolder.get(folder).has(Workers.BYZANTINE));
  }

  /**
   * Returns the curves.
   *
   * @param attacked the groups that have a curve of attackers in any panel
   * @param isOnlyPanel whether the legend describes no other panel
   */
  YIntervalSeriesCollection curves(List<RunGroup> attacked, boolean isOnlyPanel) {
    YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
    for (RunGroup group : groups) {
      boolean split = hasAttackers(group);
      String label = split && isOnlyPanel ? group.label() + ", honest" : group.label();
      curves.addSeries(curve(label, group, split ? Workers.HONEST : Workers.ALL));
    }
    attacked.forEach(
        group -> curves.addSeries(curve(group.label() + ", Byzantine", group, Workers.BYZANTINE)));
    return curves;
  }

  private YIntervalSeries curve(String label, RunGroup group, Workers workers) {
    long end = group.cut().orElse(Long.MAX_VALUE);
    Means means = new Means();
    for (Path folder : group.folders()) {
      for (Point point :
          byFolder.get(folder).points(workers, DoubleSummaryStatistics::getAverage)) {
        if (point.step() <= end) {
          means.add((double) point.step(), point.value());
        }
      }
    }
    return means.curve(label, Double.POSITIVE_INFINITY);
  }
}
