package dev.garrison.tools.plot;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.core.UserException;
import dev.garrison.results.figures.Axes;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.Means;
import dev.garrison.results.figures.Panel;
import dev.garrison.tools.signsgd.DataName;
import dev.garrison.tools.signsgd.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.jfree.data.Range;
import org.jfree.data.general.DatasetUtils;
import org.jfree.data.xy.YIntervalSeries;
import org.jfree.data.xy.YIntervalSeriesCollection;

/** A figure of runs of {@code bin/signsgd}: rows are metrics, columns are optimizers. */
final class GridFigure {
  private static final String TRAINING = "training (mean over the workers' own examples)";

  private final PlotRequest.Grid request;
  private final StudyIndex shelf;
  private final List<String> missing = new ArrayList<>();

  GridFigure(PlotRequest.Grid request) {
    this.request = request;
    this.shelf = new StudyIndex(request);
  }

  /** The missing runs, as human-readable lines; call after {@link #draw}. */
  List<String> missing() {
    return missing;
  }

  /**
   * Draws the figure from the existing runs.
   *
   * @throws UserException if there are no runs at all, or some are missing without {@code
   *     --allow-missing}
   */
  Figure draw() {
    List<List<CurveRuns>> columns = new ArrayList<>();
    for (Method optimizer : request.optimizers()) {
      columns.add(cells(optimizer));
    }
    refuseMissing(columns);
    EarlierResults.warnOfMixedRuns(
        columns.stream()
            .flatMap(List::stream)
            .flatMap(curve -> curve.folders().values().stream())
            .toList());
    ImmutableList.Builder<ImmutableList<Panel>> rows = ImmutableList.builder();
    for (Metric metric : request.metrics()) {
      rows.add(row(metric, columns));
    }
    return Figure.of(
        request.title() ? title() : "",
        rows.build(),
        new SeedNote(request, columns.stream().flatMap(List::stream).toList()).text());
  }

  private List<CurveRuns> cells(Method optimizer) {
    List<CurveRuns> cells = new ArrayList<>();
    for (int blind : request.blind()) {
      for (int byzantine : request.byzantine()) {
        cells.add(shelf.find(optimizer, blind, byzantine, missing));
      }
    }
    return cells;
  }

  private void refuseMissing(List<List<CurveRuns>> columns) {
    boolean nothing = columns.stream().flatMap(List::stream).allMatch(c -> c.folders().isEmpty());
    if (nothing || (!missing.isEmpty() && !request.allowMissing())) {
      throw new UserException(
          String.join("\nerror: ", missing)
              + (nothing ? "" : "\nerror: --allow-missing draws the rest"));
    }
  }

  private ImmutableList<Panel> row(Metric metric, List<List<CurveRuns>> columns) {
    List<YIntervalSeriesCollection> curves =
        columns.stream().map(cells -> curves(metric, cells)).toList();
    Range epochs =
        request
            .view()
            .x()
            .orElseGet(() ->
                curves.stream()
                    .map(DatasetUtils::findDomainBounds)
                    .filter(Objects::nonNull)
                    .map(all -> Axes.upTo((long) all.getUpperBound()))
                    .reduce(Axes.upTo(1), Range::combine));
    boolean first = metric == request.metrics().get(0);
    ImmutableList.Builder<Panel> panels = ImmutableList.builder();
    for (int i = 0; i < curves.size(); i++) {
      panels.add(
          new Panel(
              first ? request.optimizers().get(i).label() : "",
              Axes.counts("Epoch", epochs),
              metric == Metric.ACC
                  ? Axes.percent(quantity(metric), curves, epochs)
                  : Axes.loss(
                      quantity(metric),
                      curves,
                      epochs,
                      Double.POSITIVE_INFINITY,
                      request.view().logarithmic()),
              curves.get(i)));
    }
    return panels.build();
  }

  private String quantity(Metric metric) {
    String text =
        metric == Metric.ACC
            ? "accuracy (%)"
            : request.data() == DataName.LINREG
                ? "loss (mean squared error)"
                : "loss (cross-entropy, nats)";
    return request.comparison()
        ? "Test " + text
        : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }

  private YIntervalSeriesCollection curves(Metric metric, List<CurveRuns> cells) {
    YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
    if (!request.comparison()) {
      curves.addSeries(curve("test", metric, cells.get(0), EpochRow::test));
      curves.addSeries(curve(TRAINING, metric, cells.get(0), EpochRow::training));
      return curves;
    }
    boolean blindVary = request.blind().size() > 1;
    for (CurveRuns cell : cells) {
      String name = blindVary ? cell.blind() + " blind" : cell.byzantine() + " Byzantine";
      curves.addSeries(curve(name, metric, cell, EpochRow::test));
    }
    return curves;
  }

  private YIntervalSeries curve(
      String name, Metric metric, CurveRuns cell, ToDoubleFunction<EpochRow> value) {
    double factor = metric == Metric.ACC ? 100 : 1;
    Means means = new Means();
    for (Map.Entry<Long, Path> run : cell.folders().entrySet()) {
      Path file = metric.file(run.getValue());
      if (!Files.exists(file) && !cell.unfinished().containsKey(run.getKey())) {
        throw new UserException(
            "%s: is not there; the run was made with --%s False, repeat it with --overwrite"
                .formatted(file, metric.label()));
      }
      EpochRow.read(file).forEach(row -> means.add(row.epoch(), factor * value.applyAsDouble(row)));
    }
    return means.curve(name, Double.POSITIVE_INFINITY);
  }

  private String title() {
    return "%s, %s, %d workers: %s blind, %s Byzantine"
        .formatted(
            request.data().label(),
            request.net(),
            request.nprocs(),
            Joiner.on(", ").join(request.blind()),
            Joiner.on(", ").join(request.byzantine()));
  }
}
