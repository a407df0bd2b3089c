package dev.garrison.tools.plot;

import com.google.common.collect.ImmutableList;
import dev.garrison.compare.folders.RunRecords;
import dev.garrison.core.UserException;
import dev.garrison.results.figures.Axes;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.Look;
import dev.garrison.results.figures.Panel;
import dev.garrison.results.records.Curves;
import dev.garrison.results.records.NoteSummary;
import dev.garrison.results.records.RunChange;
import dev.garrison.results.records.RunCurves;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.data.Range;
import org.jfree.data.xy.YIntervalSeriesCollection;

/**
 * Compares any runs, from their files {@code eval} and {@code metrics.csv}: test accuracy, test
 * loss and training loss, if a run has them, or the scores that are asked for. Runs that differ
 * only in their seed form one curve.
 */
final class RunsFigure {
  private final PlotRequest.Runs request;
  private final RunShelf shelf;
  private final List<RunGroup> groups;
  private final long last;
  private final double ceiling;
  private final List<NoteCurves> pluginNotes;

  /**
   * Reads the runs.
   *
   * @throws UserException if a folder does not contain a run
   */
  RunsFigure(PlotRequest.Runs request) {
    this.request = request;
    this.shelf = new RunShelf(request);
    this.groups = shelf.groups();
    List<RunCurves> runs = groups.stream().flatMap(group -> group.runs().stream()).toList();
    this.last = runs.stream().mapToLong(RunCurves::last).max().orElse(-1);
    if (last < 0) {
      throw new UserException("DIR: the runs have made no step and no evaluation yet");
    }
    this.pluginNotes =
        request.notes().stream().map(name -> new NoteCurves(name, groups, last)).toList();
    this.ceiling =
        Curves.ceiling(
            runs.stream().flatMap(run -> Stream.of(run.testLoss(), run.training())).toList());
  }

  /**
   * Draws the figure.
   *
   * @throws UserException if the runs have no values of the requested metrics
   */
  Figure draw() {
    ImmutableList<ImmutableList<Panel>> rows =
        Stream.concat(
                request.metrics().stream().flatMap(metric -> panel(metric).stream()),
                pluginNotes.stream().map(this::notePanel))
            .map(ImmutableList::of)
            .collect(ImmutableList.toImmutableList());
    if (rows.isEmpty()) {
      throw new UserException("--metrics: the runs have no values of these; leave it out");
    }
    return Figure.of(
        request.title().isEmpty() ? shelf.common() : request.title(),
        rows,
        String.join("\n", notes()));
  }

  /** The panel of a metric; empty if no run has values of it. */
  private Optional<Panel> panel(RunMetric metric) {
    YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
    groups.forEach(group ->
        curves.addSeries(
            group.curve((run, folder) -> metric.points(run, folder, ceiling, last), last)));
    if (IntStream.range(0, groups.size()).allMatch(i -> curves.getItemCount(i) == 0)) {
      if (request.namesMetrics()) {
        throw PlotOptions.METRICS.expected(
            "scores that these runs have, namely " + recordedNames(), metric.name());
      }
      return Optional.empty();
    }
    Range steps = request.view().x().orElse(Axes.upTo(last));
    ValueAxis values = axis(metric, List.of(curves), steps);
    return Optional.of(
        withChanges(new Panel("", Axes.counts("Step (updates made)", steps), values, curves)));
  }

  private ValueAxis axis(RunMetric metric, List<YIntervalSeriesCollection> curves, Range steps) {
    boolean logarithmic = request.view().logarithmic();
    if (metric.isLoss()) {
      return Axes.loss(metric.quantity(), curves, steps, ceiling, logarithmic);
    }
    return metric.isShare()
        ? Axes.percent(metric.quantity(), curves, steps)
        : Axes.anyValues(metric.quantity(), curves, steps, logarithmic);
  }

  private String recordedNames() {
    Set<String> names = new LinkedHashSet<>();
    for (Path folder : request.folders()) {
      new RunRecords(folder).scoreKeys().forEach(key -> names.add(RunMetric.of(key).name()));
    }
    if (groups.stream()
        .flatMap(group -> group.runs().stream())
        .anyMatch(run -> !run.training().isEmpty())) {
      names.add(RunMetric.TRAINING_LOSS.name());
    }
    return String.join(", ", names);
  }

  private Panel notePanel(NoteCurves note) {
    YIntervalSeriesCollection curves =
        note.curves(attackedGroups(), request.metrics().isEmpty() && pluginNotes.size() == 1);
    Range steps = request.view().x().orElse(Axes.upTo(last));
    ValueAxis values =
        Axes.anyValues(note.name(), List.of(curves), steps, request.view().logarithmic());
    return withChanges(new Panel("", Axes.counts("Step (updates made)", steps), values, curves));
  }

  private List<RunGroup> attackedGroups() {
    return groups.stream()
        .filter(group -> pluginNotes.stream().anyMatch(note -> note.hasAttackers(group)))
        .toList();
  }

  private Panel withChanges(Panel panel) {
    for (int i = 0; i < groups.size(); i++) {
      for (RunChange change : groups.get(i).changes()) {
        panel.mark(change.step(), Look.colour(i));
      }
    }
    return panel;
  }

  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (groups.stream().anyMatch(group -> group.runs().size() > 1)) {
      notes.add("Lines: mean of the runs; bands: their least and greatest value");
    }
    if (!attackedGroups().isEmpty()) {
      notes.add("The notes of honest and of Byzantine workers are averaged separately");
    }
    if (!pluginNotes.isEmpty() && Curves.stretch(last) > 1) {
      notes.add(NoteSummary.smoothing(last).strip());
    }
    for (RunGroup group : groups) {
      if (group.cut().isPresent()) {
        notes.add(
            "The mean \"%s\" ends at step %d, with the shortest of its runs"
                .formatted(group.label(), group.cut().getAsLong()));
      }
      for (RunChange change : group.changes()) {
        notes.addAll(change.note("The run \"" + group.label() + "\""));
      }
    }
    if (Double.isFinite(ceiling) && request.metrics().stream().anyMatch(RunMetric::isLoss)) {
      notes.add("Losses above %s are not shown".formatted(Axes.text(ceiling)));
    }
    return notes;
  }
}
