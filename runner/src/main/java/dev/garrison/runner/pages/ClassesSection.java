package dev.garrison.runner.pages;

import dev.garrison.core.UserException;
import dev.garrison.runner.internal.ClassScores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The scores per class on a run's page. */
final class ClassesSection {
  private ClassesSection() {}

  /** Adds nothing for a regression, or for a run that has not ended yet. */
  static void add(Html page, Path dir) throws IOException {
    try {
      ClassScores.read(dir).ifPresent(scores -> add(page, scores));
    } catch (UserException e) {
      page.note(e.getMessage());
    }
  }

  private static void add(Html page, ClassScores scores) {
    page.table(
        "Scores per class",
        List.of("class", "test examples", "precision", "recall", "F1"),
        scores.classes().stream()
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
        "At step %d. Precision is the share of a class's predictions that are right; recall is the share of its examples that are recognized."
            .formatted(scores.step()));
  }

  private static Html.Part share(double value) {
    return Html.text(Double.isNaN(value) ? "–" : String.format(Locale.ROOT, "%.4f", value));
  }
}
