package dev.garrison.runner.training;

import com.google.common.collect.ImmutableMap;
import dev.garrison.experiments.Evaluation;
import dev.garrison.runner.records.EvaluationLine;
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

  /** The values of a stored evaluation. */
  static Map<String, Float> of(EvaluationLine line) {
    ImmutableMap.Builder<String, Float> values = ImmutableMap.builder();
    line.metrics().forEach((name, value) -> values.put("evaluation/" + name, value.floatValue()));
    return values.buildOrThrow();
  }

  /** The values of an evaluation. */
  static Map<String, Float> of(Evaluation evaluation, Map<String, Double> further) {
    ImmutableMap.Builder<String, Float> values = ImmutableMap.builder();
    values.put("evaluation/" + EvaluationLine.LOSS, (float) evaluation.loss());
    evaluation
        .accuracy()
        .ifPresent(share -> values.put("evaluation/" + EvaluationLine.ACCURACY, (float) share));
    further.forEach((name, value) -> values.put("evaluation/" + name, value.floatValue()));
    return values.buildOrThrow();
  }
}
