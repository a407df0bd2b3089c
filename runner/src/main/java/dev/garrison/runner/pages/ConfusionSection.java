package dev.garrison.runner.pages;

import dev.garrison.results.scores.ClassScores;
import dev.garrison.results.scores.Diagnostics;
import dev.garrison.results.scores.Scores;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A classifier's confusion matrix, or its commonest mistakes if it has many classes. */
final class ConfusionSection {
  /** Black text stays readable on this much colour. */
  private static final double DARKEST = 0.55;

  private ConfusionSection() {}

  /** Adds nothing for a regression, or for a run of a release that kept no mistakes. */
  static void add(Html page, Scores scores) {
    List<ClassScores.Score> classes = scores.classes();
    List<Diagnostics.Confusion> mistakes = scores.diagnostics().confusions();
    boolean known =
        !mistakes.isEmpty() || classes.stream().allMatch(one -> one.correct() == one.examples());
    if (!classes.isEmpty() && known && classes.size() <= Diagnostics.MATRIX_CLASSES) {
      matrix(page, classes, mistakes);
    } else if (!mistakes.isEmpty()) {
      page.table(
          "Commonest confusions",
          List.of("actual class", "predicted class", "test examples"),
          mistakes.stream()
              .map(cell ->
                  List.of(
                      classes.get(cell.actual()).name(),
                      classes.get(cell.predicted()).name(),
                      cell.examples()))
              .toList());
    }
  }

  private static void matrix(
      Html page, List<ClassScores.Score> classes, List<Diagnostics.Confusion> mistakes) {
    long[][] counts = new long[classes.size()][classes.size()];
    mistakes.forEach(cell -> counts[cell.actual()][cell.predicted()] = cell.examples());
    List<List<Html.Part>> rows = new ArrayList<>();
    for (int actual = 0; actual < counts.length; actual++) {
      ClassScores.Score own = classes.get(actual);
      counts[actual][actual] = own.correct();
      List<Html.Part> row = new ArrayList<>(List.of(Html.text(own.name())));
      for (int predicted = 0; predicted < counts.length; predicted++) {
        row.add(cell(counts[actual][predicted], own.examples(), actual == predicted));
      }
      rows.add(row);
    }
    page.table(
        "Confusion matrix",
        Stream.concat(
                Stream.of("actual \\ predicted"), classes.stream().map(ClassScores.Score::name))
            .toList(),
        rows);
    page.note(
        "A row counts the model's answers for the test examples of one class. Right answers are blue and wrong ones orange, shaded by their share of the row.");
  }

  private static Html.Part cell(long count, long row, boolean right) {
    return new Html.Part(
        String.format(
            Locale.ROOT,
            "<span class=\"count\" style=\"background:rgba(%s,%.2f)\">%d</span>",
            right ? "0,114,178" : "213,94,0",
            DARKEST * Math.sqrt((double) count / Math.max(1, row)),
            count));
  }
}
