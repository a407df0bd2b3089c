package dev.garrison.runner.pages;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dev.garrison.core.UserException;
import dev.garrison.results.figures.Axes;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.FigureFile;
import dev.garrison.results.figures.Panel;
import dev.garrison.results.records.NoteSummary;
import dev.garrison.results.records.NoteSummary.Workers;
import dev.garrison.results.records.Point;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jfree.data.Range;
import org.jfree.data.xy.YIntervalSeries;
import org.jfree.data.xy.YIntervalSeriesCollection;

/** Shows the numbers that a run's rules and attacks noted. */
final class NotesSection {
  /** A rule may note something for each of a hundred layers. The first table still has them all. */
  private static final int MAX_DETAILED = 12;

  private NotesSection() {}

  /** Adds nothing if the run has no notes. */
  static void add(Html page, Path dir, long lastStep) {
    SortedMap<String, NoteSummary> notes = NoteSummary.readAll(dir, lastStep);
    if (notes.isEmpty()) {
      return;
    }
    addMeans(page, notes);
    Map<String, NoteSummary> detailed =
        ImmutableMap.copyOf(Iterables.limit(notes.entrySet(), MAX_DETAILED));
    if (notes.size() > detailed.size()) {
      page.note(
          "The first %d notes follow. garrison plot runs --metrics note:NAME draws any other."
              .formatted(MAX_DETAILED));
    }
    addFigures(page, Maps.filterValues(detailed, note -> note.has(Workers.ALL)), lastStep);
    addWorkers(page, Maps.filterValues(detailed, note -> !note.byWorker().isEmpty()));
  }

  private static void addMeans(Html page, Map<String, NoteSummary> notes) {
    Map<String, Function<NoteSummary, Html.Part>> columns = new LinkedHashMap<>();
    columns.put("mean", note -> number(note.mean(Workers.ALL)));
    columns.put("last", note -> number(note.last(Workers.ALL)));
    if (notes.values().stream().anyMatch(note -> note.has(Workers.BYZANTINE))) {
      columns.put("honest mean", note -> number(note.mean(Workers.HONEST)));
      columns.put("Byzantine mean", note -> number(note.mean(Workers.BYZANTINE)));
    }
    if (notes.values().stream().anyMatch(note -> note.nonFinite() > 0)) {
      columns.put("left out as not finite", note -> Html.text(note.nonFinite()));
    }
    List<List<Html.Part>> rows = new ArrayList<>();
    notes.forEach((name, note) ->
        rows.add(row(Html.text(name), columns.values().stream().map(cell -> cell.apply(note)))));
    page.table("Notes of the rule and the attack", row("note", columns.keySet().stream()), rows);
  }

  private static void addFigures(Html page, Map<String, NoteSummary> notes, long lastStep) {
    try {
      notes.forEach((name, note) ->
          page.figure("note " + name, FigureFile.svg(name, () -> chart(name, note, lastStep))));
    } catch (UserException e) {
      page.note(e.getMessage());
    }
  }

  private static void addWorkers(Html page, Map<String, NoteSummary> notes) {
    if (notes.isEmpty()) {
      return;
    }
    List<SortedMap<Integer, Double>> columns =
        notes.values().stream().map(NoteSummary::byWorker).toList();
    Set<Integer> workers = new TreeSet<>();
    columns.forEach(means -> workers.addAll(means.keySet()));
    List<List<Html.Part>> rows = new ArrayList<>();
    for (int worker : workers) {
      Stream<Html.Part> cells =
          columns.stream().map(means -> number(means.getOrDefault(worker, Double.NaN)));
      rows.add(row(Html.text(worker), cells));
    }
    page.table("Each worker's mean notes", row("worker", notes.keySet().stream()), rows);
  }

  private static Html.Part number(double value) {
    return Html.text(Double.isNaN(value) ? "" : String.format(Locale.ROOT, "%.4g", value));
  }

  private static <T> List<T> row(T first, Stream<T> rest) {
    return Stream.concat(Stream.of(first), rest).toList();
  }

  /**
   * Draws one note against the steps, with the simulated attackers apart from the other workers.
   */
  private static Figure chart(String name, NoteSummary note, long lastStep) {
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
      Point mean = means.get(i);
      curve.add((double) mean.step(), mean.value(), lows.get(i).value(), highs.get(i).value());
    }
    return curve;
  }
}
