package dev.garrison.results.records;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.core.UserException;
import dev.garrison.results.figures.Axes;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.FigureFile;
import dev.garrison.results.figures.Look;
import dev.garrison.results.figures.Means;
import dev.garrison.results.figures.Panel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;
import java.util.function.Supplier;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.data.Range;
import org.jfree.data.xy.YIntervalSeriesCollection;

/**
 * Draws the run's curves as PNG and SVG files. Writes no file for a figure without values. In a
 * Java without graphics, this class still loads and reports the problem. Any thread.
 *
 * @param folder created if necessary
 * @param title what was trained, and how; it stands below the loss and the accuracy
 * @param changes marked in the figures and described below them
 * @param success of a targeted attack
 * @param ofMedians whether the test scores are medians over sites
 */
public record Plots(
    Path folder, String title, List<RunChange> changes, List<Point> success, boolean ofMedians) {
  /** Plots of a run without sites or a targeted attack. */
  public Plots(Path folder, String title, List<RunChange> changes) {
    this(folder, title, changes, List.of(), false);
  }

  /** The same plots, with the success of a targeted attack if an evaluation file has it. */
  public Plots withAttackSuccess(Optional<Path> evaluations) throws IOException {
    return evaluations.isEmpty()
        ? this
        : new Plots(
            folder,
            title,
            changes,
            RunCurves.points(EvaluationFile.read(evaluations.get()), EvaluationLine.ATTACK_SUCCESS),
            ofMedians);
  }

  /** The same plots, with legends that say whether the test scores are medians over sites. */
  public Plots ofSiteMedians(boolean medians) {
    return new Plots(folder, title, changes, success, medians);
  }

  private String tested() {
    return ofMedians ? "median of the sites" : "test examples";
  }

  /**
   * Writes {@code loss} and, for a classifier, {@code accuracy}.
   *
   * @throws UserException if this Java cannot draw, or a file cannot be written
   */
  public void draw(RunCurves run) {
    figures(run).forEach(this::write);
  }

  /** What {@link #draw} writes, by name. */
  public Map<String, Supplier<Figure>> figures(RunCurves run) {
    Map<String, Supplier<Figure>> figures = new LinkedHashMap<>();
    if (!run.training().isEmpty() || !run.testLoss().isEmpty()) {
      figures.put("loss", () -> loss(run));
    }
    if (!run.testAccuracy().isEmpty()) {
      figures.put("accuracy", () -> accuracy(run));
    }
    return figures;
  }

  /**
   * Writes {@code nodes}: the accuracy of nodes' own models against rounds, local steps and
   * traffic.
   *
   * @param accuracies of all nodes, by round
   * @param localSteps in a round
   * @param sent bytes up to each round
   * @throws UserException as {@link #draw}
   */
  public void drawNodes(List<Point> accuracies, int localSteps, LongToDoubleFunction sent) {
    write(
        "nodes",
        () ->
            Figure.of(
                title,
                ImmutableList.of(
                    ImmutableList.of(
                        nodes("Round", accuracies, round -> (double) round),
                        nodes(
                            "Local steps of a fast node",
                            accuracies,
                            round -> (double) round * localSteps),
                        nodes("Sent (MB)", accuracies, round -> sent.applyAsDouble(round) / 1e6))),
                "Line: mean over the honest nodes. Band: minimum to maximum."));
  }

  private static Panel nodes(String label, List<Point> accuracies, LongToDoubleFunction x) {
    Means means = new Means();
    Curves.percent(accuracies)
        .forEach(point -> means.add(x.applyAsDouble(point.step()), point.value()));
    YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
    curves.addSeries(means.curve("nodes' own models", Double.POSITIVE_INFINITY));
    Range range =
        Axes.upTo((long) Math.ceil(x.applyAsDouble(Iterables.getLast(accuracies).step())));
    return new Panel(
        "",
        Axes.counts(label, range),
        Axes.percent("Test accuracy (%)", List.of(curves), range),
        curves);
  }

  Figure loss(RunCurves run) {
    List<String> notes = notes(run);
    double ceiling = Curves.ceiling(List.of(run.training(), run.testLoss()));
    if (Double.isFinite(ceiling)) {
      notes.add("Losses above %s are not shown".formatted(Axes.text(ceiling)));
    }
    YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
    add(curves, tested(), Curves.below(ceiling, run.testLoss()), 1, run.last());
    long width = Curves.stretch(run.last());
    String batches =
        width > 1
            ? "training batches (mean and range of %d steps)".formatted(width)
            : "training batches";
    add(curves, batches, Curves.below(ceiling, run.training()), width, run.last());
    Range steps = Axes.upTo(run.last());
    return figure(
        "Loss",
        Axes.loss("Loss (mean per example)", List.of(curves), steps, ceiling, false),
        curves,
        run,
        notes);
  }

  Figure accuracy(RunCurves run) {
    YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
    add(curves, tested(), Curves.percent(run.testAccuracy()), 1, run.last());
    add(curves, "attack success", Curves.percent(success), 1, run.last());
    return figure(
        "Accuracy",
        Axes.percent(
            success.isEmpty() ? "Test accuracy (%)" : "Test accuracy and attack success (%)",
            List.of(curves),
            Axes.upTo(run.last())),
        curves,
        run,
        notes(run));
  }

  private List<String> notes(RunCurves run) {
    List<String> notes = new ArrayList<>();
    if (!title.isEmpty()) {
      notes.add(title);
    }
    changes.forEach(change -> notes.addAll(change.note("The run")));
    run.diverged()
        .ifPresent(step ->
            notes.add(
                "The model diverged at step %d: a loss was no longer a number".formatted(step)));
    return notes;
  }

  private static void add(
      YIntervalSeriesCollection curves, String name, List<Point> points, long width, long last) {
    if (!points.isEmpty()) {
      Means means = new Means();
      points.forEach(
          point -> means.add((double) Curves.middle(point.step(), width), point.value()));
      curves.addSeries(Curves.curve(name, means, last, points));
    }
  }

  private Figure figure(
      String quantity,
      ValueAxis y,
      YIntervalSeriesCollection curves,
      RunCurves run,
      List<String> notes) {
    Panel panel =
        new Panel("", Axes.counts("Step (updates made)", Axes.upTo(run.last())), y, curves);
    changes.forEach(change -> panel.mark(change.step(), Look.GREY));
    return Figure.of(quantity, ImmutableList.of(ImmutableList.of(panel)), String.join("\n", notes));
  }

  private void write(String name, Supplier<Figure> figure) {
    try {
      FigureFile.write(folder.resolve(name), figure);

    } catch (IOException e) {
      throw new UserException(folder.resolve(name) + ".png: cannot be written: " + e, e);
    }
  }
}
