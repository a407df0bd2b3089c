package dev.garrison.tools.plot;

import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.folders.RunRecords;
import dev.garrison.results.records.Curves;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.Point;
import dev.garrison.results.records.RunCurves;
import java.nio.file.Path;
import java.util.List;

/**
 * A metric of runs that can be plotted over steps: the training loss, or any score of evaluations.
 *
 * @param name as {@code --metrics} takes it
 */
record RunMetric(String name) {
  /** Share of correct predictions. */
  static final RunMetric ACC = new RunMetric("acc");

  /** Mean loss per test example. */
  static final RunMetric LOSS = new RunMetric(EvaluationLine.LOSS);

  /** Mean loss of the workers' batches. */
  static final RunMetric TRAINING_LOSS = new RunMetric("training-loss");

  /** Returns the metric with a name, or with a key of evaluations. */
  static RunMetric of(String name) {
    return name.equals("accuracy") || name.equals(EvaluationLine.ACCURACY)
        ? ACC
        : new RunMetric(name);
  }

  boolean isLoss() {
    return equals(LOSS) || equals(TRAINING_LOSS);
  }

  boolean isShare() {
    return equals(ACC)
        || name.equals(EvaluationLine.ATTACK_SUCCESS)
        || Criterion.find(name).filter(Criterion::isShare).isPresent();
  }

  /** The label of the axis. */
  String quantity() {
    if (isLoss()) {
      return equals(LOSS) ? "Test loss (mean per example)" : "Training loss (mean of batches)";
    }
    return (equals(ACC) ? "Test accuracy" : name) + (isShare() ? " (%)" : "");
  }

  /**
   * The values of a run.
   *
   * @param ceiling losses above this are moved out of sight
   * @param last the figure's last step
   */
  List<Point> points(RunCurves run, Path folder, double ceiling, long last) {
    if (equals(TRAINING_LOSS)) {
      return Curves.below(ceiling, Curves.binned(run.training(), Curves.stretch(last)));
    }
    if (equals(LOSS)) {
      return Curves.below(ceiling, run.testLoss());
    }
    List<Point> points = equals(ACC) ? run.testAccuracy() : new RunRecords(folder).points(name);
    return isShare() ? Curves.percent(points) : points;
  }
}
