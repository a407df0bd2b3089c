package dev.garrison.compare.sweep.results;

import com.google.common.math.Quantiles;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.garrison.compare.assessment.Assessment;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.assessment.IdleSeeds;
import dev.garrison.compare.folders.RunRecords;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.results.records.Curves;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.Point;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.results.scores.Scores;
import dev.garrison.runner.notes.AttackNotes;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The numbers of a run that has a result.
 *
 * @param evaluations metrics by step and name; only those that the run has however often it was
 *     interrupted
 * @param attackRemarks why its attack may have been weaker than its name suggests
 */
record FinishedRun(
    StoredRun stored,
    StoredRun.Result result,
    NavigableMap<Long, Map<String, Double>> evaluations,
    List<String> attackRemarks) {
  static FinishedRun read(StoredRun run) {
    StoredRun.Result result = run.result();
    NavigableMap<Long, Map<String, Double>> evaluations =
        UncheckedIo.get(() -> new RunRecords(run.folder()).evaluations(result.step()));
    // With --keep-best, the result is not the model of the last evaluation
    Map<String, Double> last =
        new LinkedHashMap<>(evaluations.getOrDefault(result.step(), Map.of()));
    last.putAll(result.scores());
    evaluations.put(result.step(), last);
    return new FinishedRun(run, result, evaluations, AttackNotes.read(run.folder()).remarks());
  }

  /**
   * A metric's latest value up to a step. A model that has diverged has the worst value of each
   * score of its task.
   */
  double at(long step, String metric) {
    if (result.diverged() && step >= result.step()) {
      return Criterion.find(metric.replaceFirst("^" + EvaluationLine.VALIDATION, ""))
          .filter(score ->
              score.equals(Criterion.LOSS)
                  || !has(EvaluationLine.LOSS)
                  || score.isOfRegression() == isRegression())
          .map(Criterion::worst)
          .orElse(Double.NaN);
    }
    Map.Entry<Long, Map<String, Double>> latest = evaluations.floorEntry(step);
    return latest == null ? Double.NaN : latest.getValue().getOrDefault(metric, Double.NaN);
  }

  /**
   * Returns whether no attacker acted. A run that broke down may not have recorded that one did.
   */
  boolean isIdle() {
    return IdleSeeds.isIdle(attackRemarks) && !result.diverged() && !skippedMostSteps();
  }

  boolean skippedMostSteps() {
    return result.scores().containsKey(StoredRun.Result.SKIPPED_MOST)
        || SavedRun.findIntact(stored.folder())
            .flatMap(Degradation::of)
            .filter(found -> found.kind() == Degradation.Kind.SKIPPED)
            .isPresent();
  }

  Assessment model(boolean validation) {
    return stored.assessment(validation);
  }

  boolean isUseless() {
    return result.scores().getOrDefault(Scores.USELESS, 0.0) > 0;
  }

  boolean isRegression() {
    return !has(EvaluationLine.ACCURACY) && has(EvaluationLine.LOSS);
  }

  boolean has(String metric) {
    return evaluations.values().stream().anyMatch(metrics -> metrics.containsKey(metric));
  }

  /** The first evaluated step with a test accuracy; infinite if there is none. */
  double stepsTo(double accuracy) {
    return evaluations.keySet().stream()
        .filter(step -> at(step, EvaluationLine.ACCURACY) >= accuracy)
        .mapToDouble(Long::doubleValue)
        .findFirst()
        .orElse(isRegression() ? Double.NaN : Double.POSITIVE_INFINITY);
  }

  /** Returns the time of a step's gradients, defence and update, without a simulated attack. */
  static double stepMs(StepMetrics row) {
    return row.computeMs() + row.aggregateMs() + row.applyMs();
  }

  /** Adds up the times of the steps up to one. The clock would also count a run's interruptions. */
  double secondsUntil(double step) {
    return Double.isFinite(step)
        ? ofSteps(row -> row.step() <= step ? stepMs(row) : 0).sum() / 1000
        : step;
  }

  /** The megabytes of all proposals up to a step. */
  double sent(double step) {
    return !Double.isFinite(step)
        ? step
        : ofSteps(row -> row.step() <= step ? row.proposals() : 0).sum()
            * result.proposalBytes()
            / 1e6;
  }

  /** The share of the steps at which the defence kept a Byzantine worker's row. */
  double taken() {
    JsonObject settings = stored.manifest().settings();
    // Nobody notes who is left out of a mean of rows, or was not drawn
    if (settings.has("participation")
        || String.valueOf(settings.get("pre-aggregators")).matches(".*\"(bucketing|buffers)\".*")
        || !(settings.get("byzantine-ids") instanceof JsonArray given)
        || given.isEmpty()) {
      return Double.NaN;
    }
    List<Integer> ids = given.asList().stream().map(JsonElement::getAsInt).toList();
    return ofSteps(row ->
            row.skipped()
                    || ids.stream()
                        .allMatch(id -> row.excluded().contains(id) || row.missing().contains(id))
                ? 0
                : 1)
        .average()
        .orElse(Double.NaN);
  }

  double median(ToDoubleFunction<StepMetrics> value) {
    return Quantiles.median().compute(ofSteps(value).toArray());
  }

  DoubleStream ofSteps(ToDoubleFunction<StepMetrics> value) {
    return new RunRecords(stored.folder()).ofSteps(value);
  }

  /** Returns the finite values of its steps, each at its step plus an offset. */
  List<Point> points(ToDoubleFunction<StepMetrics> value, int offset) {
    double[] steps = ofSteps(StepMetrics::step).toArray();
    double[] values = ofSteps(value).toArray();
    return Curves.finite(
        IntStream.range(0, steps.length)
            .mapToObj(k -> new Point((long) steps[k] + offset, values[k]))
            .toList());
  }

  /**
   * The mean final accuracy of the honest nodes, or of the server's model; NaN for a regression.
   */
  double nodes() {
    Path file = stored.folder().resolve("nodes.csv");
    if (result.diverged() || !Files.exists(file)) {
      return at(Long.MAX_VALUE, EvaluationLine.ACCURACY);
    }
    try (Stream<String> rows = Files.lines(file)) {
      return rows.skip(1)
          .map(row -> row.substring(row.lastIndexOf(',') + 1))
          .filter(value -> !value.isEmpty())
          .mapToDouble(Double::parseDouble)
          .average()
          .orElse(Double.NaN);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
