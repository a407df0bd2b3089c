package dev.garrison.runner.diagnostics;

import com.google.common.math.StatsAccumulator;
import dev.garrison.core.Batch;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.schema.Label;
import dev.garrison.results.scores.Scoring;
import dev.garrison.results.scores.Softmax;
import dev.garrison.runner.sources.SourceReport.HeldOut;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures a model's error on each source's held-out rows, in one pass. Not thread-safe. */
final class SourceErrors implements Replica.OutputListener {
  private final RowSources sources;
  private final Map<String, StatsAccumulator> losses = new HashMap<>();
  private int row;

  private SourceErrors(RowSources sources) {
    this.sources = sources;
  }

  /**
   * Returns the errors by the sources' names. They are those on the test rows, or on the validation
   * rows if a test file names no sources.
   */
  static Map<String, HeldOut> of(
      TrainerParts parts, Parameters model, Optional<Dataset> validation) {
    Experiment experiment = parts.experiment();
    Optional<Dataset> heldOut =
        Stream.concat(Stream.of(experiment.test()), validation.stream())
            .filter(rows -> rows.rowSources().isPresent())
            .findFirst();
    if (heldOut.isEmpty() || ModelWithGradient.lacksOutputs(experiment.model())) {
      return Map.of();
    }
    SourceErrors tally = new SourceErrors(heldOut.get().rowSources().orElseThrow());
    new Scoring(experiment, parts.replica(), experiment.evalBatchSize(), parts.ensemble())
        .of(model, heldOut.get(), tally);
    Map<String, HeldOut> errors = new HashMap<>();
    Label label = experiment.schema().label();
    tally.losses.forEach((name, losses) -> errors.put(name, summarize(losses, label)));
    return errors;
  }

  private static HeldOut summarize(StatsAccumulator losses, Label label) {
    double error = losses.mean();
    double standardError = Math.sqrt(losses.populationVariance() / losses.count());
    if (label instanceof Label.Value value) {
      double root = Math.sqrt(error);
      error = root * value.scaling().deviation();
      // The derivative of the root is 1 / (2 root)
      standardError *= value.scaling().deviation() / (2 * root);
    }
    // JSON has no infinity, and such a source must still rank as the worst
    return Double.isFinite(error)
        ? new HeldOut(losses.count(), error, standardError)
        : new HeldOut(losses.count(), Double.MAX_VALUE, 0);
  }

  @Override
  public void accept(Batch batch, float[] outputs) {
    float[] targets = batch.targets();
    int width = outputs.length / targets.length;
    for (int slot = 0; slot < targets.length; slot++) {
      double residual = (double) targets[slot] - outputs[slot];
      double loss =
          width == 1
              ? residual * residual
              : Softmax.likeliest(outputs, slot * width, width) == (int) targets[slot] ? 0 : 1;
      String name = sources.names().get(sources.sourceOf(row++));
      losses.computeIfAbsent(name, first -> new StatsAccumulator()).add(loss);
    }
  }
}
