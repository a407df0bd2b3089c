package dev.garrison.tools.signsgd;

import dev.garrison.core.files.Json;
import dev.garrison.experiments.Evaluation;
import java.util.Collection;
import java.util.Locale;

/**
 * The losses and accuracies of the model after an epoch, for one worker or as the mean over
 * workers. Accuracies are in [0, 1], or NaN for a regression.
 *
 * @param trainingLoss loss on the worker's examples
 * @param trainingAcc accuracy on the worker's examples
 * @param testLoss loss on all test examples
 * @param testAcc accuracy on all test examples
 */
@Json.Hyphenated
public record Scores(
    double trainingLoss,
    @Json.Default(value = "NaN", written = false) double trainingAcc,
    double testLoss,
    @Json.Default(value = "NaN", written = false) double testAcc) {
  static Scores of(Evaluation training, Evaluation test) {
    return new Scores(
        training.loss(),
        training.accuracy().orElse(Double.NaN),
        test.loss(),
        test.accuracy().orElse(Double.NaN));
  }

  /** The mean of one or more scores. */
  static Scores mean(Collection<Scores> all) {
    return new Scores(
        all.stream().mapToDouble(Scores::trainingLoss).average().orElseThrow(),
        all.stream().mapToDouble(Scores::trainingAcc).average().orElseThrow(),
        all.stream().mapToDouble(Scores::testLoss).average().orElseThrow(),
        all.stream().mapToDouble(Scores::testAcc).average().orElseThrow());
  }

  /** {@code training loss 0.1234 acc 95.12%}, without the accuracy for a regression. */
  String training() {
    return "training " + text(trainingLoss, trainingAcc);
  }

  /** {@code test loss 0.1234 acc 95.12%}, without the accuracy for a regression. */
  String test() {
    return "test " + text(testLoss, testAcc);
  }

  private static String text(double loss, double acc) {
    String text = String.format(Locale.ROOT, "loss %.4f", loss);
    return Double.isNaN(acc) ? text : text + String.format(Locale.ROOT, " acc %.2f%%", 100 * acc);
  }
}
