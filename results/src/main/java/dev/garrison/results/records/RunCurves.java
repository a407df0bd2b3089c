package dev.garrison.results.records;

import com.google.common.collect.ImmutableList;
import dev.garrison.sites.federation.SitesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * A run's losses and accuracies from its files, by increasing steps, without non-finite values.
 * Immutable.
 *
 * @param training mean honest loss of every step, plotted at the number of updates made before it
 * @param testLoss test loss of every evaluation
 * @param testAccuracy test accuracy of every evaluation, from 0 to 1; empty for a regression
 * @param diverged the first step at which a loss or the aggregate was not finite, if any
 */
public record RunCurves(
    ImmutableList<Point> training,
    ImmutableList<Point> testLoss,
    ImmutableList<Point> testAccuracy,
    OptionalLong diverged) {
  /**
   * Reads the curves.
   *
   * @param metrics may be missing
   * @param evaluations may be missing
   */
  public static RunCurves read(Path metrics, Optional<Path> evaluations) throws IOException {
    ImmutableList.Builder<Point> training = ImmutableList.builder();
    ImmutableList.Builder<Long> diverged = ImmutableList.builder();
    AtomicLong endsWithoutLoss = new AtomicLong();
    if (Files.exists(metrics)) {
      MetricsFile.read(
          metrics,
          row -> {
            // The loss belongs to the parameters from before the step
            training.add(new Point(row.step() - 1, row.meanHonestLoss()));
            boolean lacksLoss =
                Double.isNaN(row.meanHonestLoss()) && Double.isFinite(row.gradientNorm());
            endsWithoutLoss.set(lacksLoss && row.isDiverged() ? row.step() : 0);
            if (row.isDiverged() && !lacksLoss) {
              diverged.add(row.step());
            }
          });
    }
    List<EvaluationLine> lines =
        evaluations.isPresent() ? EvaluationFile.read(evaluations.get()) : List.of();
    // A step of attackers alone has no loss either, but training or an evaluation follows it
    boolean sitesMayWithhold = Files.exists(metrics.resolveSibling(SitesFile.NAME));
    if (!sitesMayWithhold
        && endsWithoutLoss.get() > lines.stream().mapToLong(EvaluationLine::step).max().orElse(0)) {
      diverged.add(endsWithoutLoss.get());
    }
    // Prefer the step at which training noticed it; an evaluation may have shown it earlier
    OptionalLong found = diverged.build().stream().mapToLong(step -> step).min();
    OptionalLong evaluated =
        lines.stream()
            .filter(line -> !Double.isFinite(line.metrics().getOrDefault(EvaluationLine.LOSS, 0.0)))
            .mapToLong(EvaluationLine::step)
            .min();
    return new RunCurves(
        Curves.finite(training.build()),
        points(lines, EvaluationLine.LOSS),
        points(lines, EvaluationLine.ACCURACY),
        found.isPresent() ? found : evaluated);
  }

  /** The last step that has a value; -1 if there are no values. */
  public long last() {
    return Stream.of(training, testLoss, testAccuracy)
        .flatMap(List::stream)
        .mapToLong(Point::step)
        .max()
        .orElse(-1);
  }

  /** Returns the finite values of one score of some evaluations. */
  public static ImmutableList<Point> points(List<EvaluationLine> lines, String metric) {
    return Curves.finite(
        lines.stream()
            .filter(line -> line.metrics().containsKey(metric))
            .map(line -> new Point(line.step(), line.metrics().get(metric)))
            .toList());
  }
}
