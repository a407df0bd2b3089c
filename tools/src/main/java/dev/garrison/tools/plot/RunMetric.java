package dev.garrison.tools.plot;

import com.google.common.collect.ImmutableList;
import dev.garrison.results.records.Curves;
import dev.garrison.results.records.Point;
import dev.garrison.results.records.RunCurves;

/** The metrics of runs that can be plotted over steps. */
enum RunMetric {
  /** Share of correct predictions. */
  ACC("acc", "Test accuracy (%)"),
  /** Mean loss per test example. */
  LOSS("loss", "Test loss (mean per example)"),
  /** Mean loss of the workers' batches. */
  TRAINING_LOSS("training-loss", "Training loss (mean of batches)");

  private final String label;
  private final String quantity;

  RunMetric(String label, String quantity) {
    this.label = label;
    this.quantity = quantity;
  }

  /** The label of the axis. */
  String quantity() {
    return quantity;
  }

  /**
   * The values of a run.
   *
   * @param ceiling losses above this are moved out of sight
   * @param last the figure's last step
   */
  ImmutableList<Point> points(RunCurves run, double ceiling, long last) {
    return switch (this) {
      case ACC -> Curves.percent(run.testAccuracy());
      case LOSS -> Curves.below(ceiling, run.testLoss());
      case TRAINING_LOSS ->
          Curves.below(ceiling, Curves.binned(run.training(), Curves.stretch(last)));
    };
  }

  static RunMetric parse(String text) {
    for (RunMetric metric : values()) {
      if (metric.label.equals(text)) {
        return metric;
      }
    }
    throw PlotOptions.METRICS.expected("acc, loss, training-loss or note:NAME", text);
  }
}
