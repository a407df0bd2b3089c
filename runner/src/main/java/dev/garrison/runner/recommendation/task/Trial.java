package dev.garrison.runner.recommendation.task;

import com.google.common.math.Stats;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.validation.Answers;
import dev.garrison.experiments.validation.Answers.Answer;
import java.util.Collections;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;

/**
 * The scores of a recipe's answers for rows that it was not trained on.
 *
 * @param sources the source of each row, if the table has sources
 */
record Trial(Recipe recipe, boolean classes, Answers answers, Optional<RowSources> sources) {
  Trial only(int[] rows) {
    return new Trial(recipe, classes, answers.only(rows), sources.map(all -> all.only(rows)));
  }

  double error(int row) {
    return answers.all().get(row).error();
  }

  boolean isRight(int row) {
    return answers.all().get(row).predicted() == answers.all().get(row).actual();
  }

  int rows() {
    return answers.all().size();
  }

  double error() {
    return answers.error();
  }

  /** What the {@link #score} is called. */
  String metric() {
    return classes ? "accuracy" : "r2";
  }

  /** The accuracy, or R². */
  double score() {
    return classes
        ? accuracy(value -> value)
        : 1
            - error()
                / Stats.of(answers.all().stream().mapToDouble(Answer::actual)).populationVariance();
  }

  /** The share of answers that equal their label once both are rounded. */
  double accuracy(DoubleUnaryOperator rounding) {
    return (double)
            answers.all().stream()
                .filter(one ->
                    rounding.applyAsDouble(one.actual()) == rounding.applyAsDouble(one.predicted()))
                .count()
        / rows();
  }

  /** The accuracy of always answering the commonest class. */
  double baseline() {
    return (double)
            Collections.max(
                answers.all().stream()
                    .collect(Collectors.groupingBy(Answer::actual, Collectors.counting()))
                    .values())
        / rows();
  }

  double balancedAccuracy() {
    return Stats.meanOf(
        answers.all().stream()
            .collect(
                Collectors.groupingBy(
                    Answer::actual,
                    Collectors.averagingInt(one -> one.actual() == one.predicted() ? 1 : 0)))
            .values());
  }
}
