package dev.garrison.results.scores;

import com.google.common.math.StatsAccumulator;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.schema.Scaling;
import java.util.ArrayList;
import java.util.List;

/** Collects a regression's outputs, in constant memory. */
final class ValueTally implements Tally {
  private static final int RESIDUALS = 500;

  private final Scaling units;
  private final int stride;
  private final StatsAccumulator labels = new StatsAccumulator();
  private final List<Diagnostics.Residual> residuals = new ArrayList<>();
  private double squaredErrors;

  ValueTally(Scaling units, int size) {
    this.units = units;
    this.stride = (size - 1) / RESIDUALS + 1;
  }

  @Override
  public void add(float[] targets, float[] outputs) {
    for (int i = 0; i < targets.length; i++) {
      double error = (double) targets[i] - outputs[i];
      if (labels.count() % stride == 0) {
        residuals.add(
            new Diagnostics.Residual(units.invert(outputs[i]), error * units.deviation()));
      }
      labels.add(targets[i]);
      squaredErrors += error * error;
    }
  }

  @Override
  public Scores scores(Evaluation evaluation) {
    ScoresBuilder scores = new ScoresBuilder(labels.count()).evaluation(evaluation);
    double meanSquare = squaredErrors / labels.count();
    if (!Double.isFinite(meanSquare)) {
      return scores.build();
    }
    double variance = labels.populationVariance();
    scores.constant(Metric.RMSE.format(units.invert(labels.mean())));
    scores.put(
        Metric.RMSE,
        Math.sqrt(meanSquare) * units.deviation(),
        Math.sqrt(variance) * units.deviation());
    if (variance > 0) {
      scores.put(Metric.R2, 1 - meanSquare / variance, 0);
    } else if (labels.count() > 1) {
      // scikit-learn's convention for labels that are all equal
      scores.put(Metric.R2, meanSquare == 0 ? 1 : 0, 1);
    }
    return scores.build(new Diagnostics(List.of(), List.of(), residuals));
  }
}
