package dev.garrison.runner.pages;

import dev.garrison.results.scores.ClassScores;
import java.util.List;
import java.util.Locale;

/** The scores per class on a run's page. */
final class ClassesSection {
  private ClassesSection() {}

  /** Adds nothing for a regression. */
  static void add(Html page, List<ClassScores.Score> classes) {
    if (classes.isEmpty()) {
      return;
    }
    page.table(
        "Scores per class",
        List.of("class", "test examples", "precision", "recall", "F1"),
        classes.stream()
            .filter(score -> score.examples() + score.predicted() > 0)
            .map(
                score ->
                    List.of(
                        Html.text(score.name()),
                        Html.text(score.examples()),
                        share(score.precision()),
                        share(score.recall()),
                        share(score.f1())))
            .toList());
    page.note(
        "Precision is the share of a class's predictions that are right; recall is the share of its examples that are recognized.");
  }

  private static Html.Part share(double value) {
    return Html.text(Double.isNaN(value) ? "–" : String.format(Locale.ROOT, "%.4f", value));
  }
}
