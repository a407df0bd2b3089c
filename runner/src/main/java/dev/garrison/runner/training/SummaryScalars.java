package dev.garrison.runner.training;

import com.google.common.collect.ImmutableMap;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.trainers.StepReport;
import java.util.Map;

/** The values that TensorBoard plots for a run, by tag. */
final class SummaryScalars {
  private SummaryScalars() {}

  /**
   * The values of a step.
   *
   * @param details the trainer's own values
   */
  static ImmutableMap<String, Float> of(StepReport report, Map<String, Float> details) {
    ImmutableMap.Builder<String, Float> values = ImmutableMap.builder();
    values.put("train/mean-honest-loss", (float) report.loss());
    values.put("train/learning-rate", report.learningRate());
    if (!report.skipped()) {
      values.put("train/gradient-norm", (float) report.gradientNorm());
    }
    return values.putAll(details).buildOrThrow();
  }

  /** The values of an evaluation. */
  static Map<String, Float> of(EvaluationLine line) {
    ImmutableMap.Builder<String, Float> values = ImmutableMap.builder();
    line.metrics().forEach((name, value) -> values.put("evaluation/" + name, value.floatValue()));
    return values.buildOrThrow();
  }
}
