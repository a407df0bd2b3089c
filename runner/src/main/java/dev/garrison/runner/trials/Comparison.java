package dev.garrison.runner.trials;

import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.validation.Answers.Answer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * The squared errors, or Brier scores, of two models on the same held-out rows. It leaves out the f
 * groups of sources that favour each model most.
 *
 * @param rows the number of rows that count
 * @param usual the mean error of the model that stands unless the other is better
 * @param other the other model's mean error
 * @param standardError of the difference, with each item as one observation
 */
public record Comparison(int rows, double usual, double other, double standardError) {
  /** Takes each model's answers, and each row's source and item. */
  static Comparison of(
      List<Answer> usual, List<Answer> other, RowSources sources, IntToLongFunction item, int f) {
    IntToDoubleFunction gain = row -> error(usual, row) - error(other, row);
    int[] rows = SourceGroups.middle(sources, Optional.of(f), gain);
    double meanGain = mean(rows, gain);
    Map<Long, Double> deviations = new TreeMap<>();
    for (int row : rows) {
      deviations.merge(item.applyAsLong(row), gain.applyAsDouble(row) - meanGain, Double::sum);
    }
    double squares = deviations.values().stream().mapToDouble(sum -> sum * sum).sum();
    int items = deviations.size();
    return new Comparison(
        rows.length,
        mean(rows, row -> error(usual, row)),
        mean(rows, row -> error(other, row)),
        items > 1 ? Math.sqrt(squares * items / (items - 1)) / rows.length : Double.NaN);
  }

  /** Keeps an overflow on one source's rows from making every sum NaN. */
  private static double error(List<Answer> answers, int row) {
    double error = answers.get(row).error();
    return error < Float.MAX_VALUE ? error : Float.MAX_VALUE;
  }

  private static double mean(int[] rows, IntToDoubleFunction value) {
    return IntStream.of(rows).mapToDouble(value).average().orElseThrow();
  }

  /** Returns whether the other model's error is lower by more than so many standard errors. */
  public boolean otherLeadsBy(double standardErrors) {
    return usual - other > standardErrors * standardError;
  }

  /** Returns a clause with both errors, given how each model is called. */
  public String describe(String usualName, String otherName) {
    return String.format(
        Locale.ROOT,
        "on %d held-out rows, the scaled squared error is %.3g %s and %.3g %s, with a standard error of %.2g",
        rows,
        usual,
        usualName,
        other,
        otherName,
        standardError);
  }
}
