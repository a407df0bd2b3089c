package dev.garrison.runner.recommendation.task;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.Flags;

/**
 * A model for a table, and how it is trained.
 *
 * @param model as the option takes it
 * @param weightDecay of Adam
 * @param l1 the scale of that penalty
 * @param rate the initial learning rate
 * @param steps of the whole run
 * @param halvings how often the rate halves in those steps
 * @param balanced whether all classes are drawn equally often
 */
record Recipe(
    String model,
    double weightDecay,
    double l1,
    double rate,
    int steps,
    int halvings,
    boolean balanced) {
  private static final String NET = "mlp,hidden:64-32,init:pytorch";

  /**
   * Has a standard normal prior on the weights. The factor 2 is for two classes, whose outputs each
   * carry half of a coefficient, and for a squared error that is not halved.
   */
  static Recipe linear(DataSummary data) {
    int steps = linearSteps(data);
    // Adam moves every weight by about the rate, so more inputs need a smaller one
    return new Recipe(
        data.shape().isClassification() ? "jvm-logistic" : "linear-regression",
        (data.shape().classes() <= 2 ? 2.0 : 1.0) / data.distinct(),
        0,
        Math.min(0.1, 0.5 / Math.sqrt(data.effectiveInputs())),
        steps,
        steps < 600 ? 4 : 7,
        false);
  }

  /** Hashed words converge within about twenty epochs, and each step is dear with many classes. */
  private static int linearSteps(DataSummary data) {
    if (data.textColumns().isEmpty()) {
      return data.examples() < 20_000 ? 1400 : 2800;
    }
    return 200 * Ints.constrainToRange(data.examples() / 10_000, data.hasWideText() ? 1 : 3, 7);
  }

  /** The l1 penalty lets a net ignore columns that say nothing, as trees do. */
  static Recipe net(DataSummary data, double weightDecay, double l1) {
    return new Recipe(
        NET,
        weightDecay / data.distinct(),
        l1 / Math.sqrt(data.distinct()),
        Math.min(0.03, 0.25 / Math.sqrt(data.effectiveInputs())),
        200 * Ints.constrainToRange(data.examples() / 600, 3, 10),
        4,
        false);
  }

  Recipe withDecayTimes(double factor) {
    return new Recipe(model, factor * weightDecay, l1, rate, steps, halvings, balanced);
  }

  /** With weaker penalties, which otherwise outweigh the few examples of a rare class. */
  Recipe loosened() {
    return new Recipe(
        model, weightDecay / 50, l1 / 5, isNet() ? rate : 5 * rate, steps, halvings, balanced);
  }

  /**
   * The few rows of a rare class then fill the batches, and the border needs a lower rate to
   * settle.
   */
  Recipe withBalance(boolean wanted) {
    return new Recipe(model, weightDecay, l1, rate, steps, wanted ? 7 : halvings, wanted);
  }

  /**
   * The steps in which the rate halves. A net that is given more steps gets a slower decay, or they
   * would hardly move it; but not so slow that it stops early before it has settled.
   */
  int halfLife(OptionValues given) {
    int usual = steps / halvings;
    long length = Flags.givenSteps(given);
    return isNet() ? (int) Longs.constrainToRange(length / 7, usual, 4L * usual) : usual;
  }

  boolean isNet() {
    return model.equals(NET);
  }
}
