package dev.garrison.runner.cli.internal;

import com.google.common.math.Stats;
import com.google.common.primitives.Floats;
import dev.garrison.runner.internal.scores.Softmax;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A recipe's answers for rows that it was not trained on. One thread. */
final class Trial {
  /** The error is squared: for classes, it is the Brier score. */
  private record Answer(double actual, double predicted, double error) {}

  private final Recipe recipe;
  private final int classes;
  private final List<Answer> answers = new ArrayList<>();

  /** Takes 0 classes for a regression. */
  Trial(Recipe recipe, int classes) {
    this.recipe = recipe;
    this.classes = classes;
  }

  void add(float[] targets, float[] outputs) {
    for (int row = 0; row < targets.length; row++) {
      answers.add(
          classes == 0
              ? new Answer(targets[row], outputs[row], square(outputs[row] - targets[row]))
              : classified((int) targets[row], outputs, row * classes));
    }
  }

  private Answer classified(int actual, float[] outputs, int from) {
    float[] probabilities = new float[classes];
    Softmax.of(outputs, from, probabilities);
    return new Answer(
        actual,
        Floats.indexOf(probabilities, Floats.max(probabilities)),
        IntStream.range(0, classes)
            .mapToDouble(k -> square(probabilities[k] - (k == actual ? 1 : 0)))
            .sum());
  }

  private static double square(double value) {
    return value * value;
  }

  Recipe recipe() {
    return recipe;
  }

  int rows() {
    return answers.size();
  }

  double error() {
    return Stats.of(answers.stream().mapToDouble(Answer::error)).mean();
  }

  /** The accuracy, or R². */
  double score() {
    return classes > 0
        ? accuracy(value -> value)
        : 1 - error() / Stats.of(answers.stream().mapToDouble(Answer::actual)).populationVariance();
  }

  /** The share of answers that equal their label once both are rounded. */
  double accuracy(DoubleUnaryOperator rounding) {
    return (double)
            answers.stream()
                .filter(
                    one ->
                        rounding.applyAsDouble(one.actual())
                            == rounding.applyAsDouble(one.predicted()))
                .count()
        / rows();
  }

  /** The accuracy of always answering the commonest class. */
  double baseline() {
    return (double)
            Collections.max(
                answers.stream()
                    .collect(Collectors.groupingBy(Answer::actual, Collectors.counting()))
                    .values())
        / rows();
  }

  double balancedAccuracy() {
    return Stats.meanOf(
        answers.stream()
            .collect(
                Collectors.groupingBy(
                    Answer::actual,
                    Collectors.averagingInt(one -> one.actual() == one.predicted() ? 1 : 0)))
            .values());
  }

  /** By how many standard errors its error is below that of another trial on the same rows. */
  double leadOver(Trial other) {
    Stats gains =
        Stats.of(
            IntStream.range(0, rows())
                .mapToDouble(row -> other.answers.get(row).error() - answers.get(row).error()));
    return gains.mean() / Math.sqrt(gains.populationVariance() / rows());
  }
}
